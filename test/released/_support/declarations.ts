/**
 * The declarations that a program can reach from the entry points of a built package. They are read as text, because the compiler
 * writes them in a fixed layout: each statement begins with a word in the first column.
 */
import {readFileSync} from 'node:fs';
import {dirname, join, resolve} from 'node:path';

/** The text of each declaration without its comments, by its name. Moving one to another file changes nothing. */
export type Declarations = ReadonlyMap<string, string>;

type Place = {readonly file: string; readonly name: string};

type Module = {
	/** Overloads are one text. */
	readonly declared: ReadonlyMap<string, string>;
	/** Where the names come from that it imports or exports again. */
	readonly borrowed: ReadonlyMap<string, Place>;
	readonly exported: readonly string[];
};

export const STRING = /"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'/g;
const STRING_OR_COMMENT = new RegExp(String.raw`${STRING.source}|/\*[^]*?\*/`, 'g');
const DECLARATION =
	/^(export )?(?:declare )?(?:abstract )?(?:type|interface|const|function|class) ([\w$]+)/;
const LIST = /^(import|export) (?:type )?\{([^}]*)\}(?: from ['"](\.[^'"]+)['"])?;/;
const INLINE_IMPORT = /import\(['"](\.[^'"]+)['"]\)\.([\w$]+)/g;

/** A word that is neither a key nor a member of something. */
const NAME = /(?<![\w$]|[^.]\.)[A-Za-z_$][\w$]*(?![\w$]|\??:)/g;

export function publishedDeclarations(root: string): Declarations {
	const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
		exports: Record<string, {types?: string}>;
	};
	const modules = new Map<string, Module>();
	const moduleOf = (file: string): Module => {
		const module = modules.get(file) ?? readModule(file);
		modules.set(file, module);
		return module;
	};
	const texts = new Map<string, string[]>();
	const seen = new Set<string>();
	const visit = ({file, name}: Place): void => {
		if (seen.has(`${file} ${name}`)) return;
		seen.add(`${file} ${name}`);
		const {declared, borrowed} = moduleOf(file);
		const [text, source] = [declared.get(name), borrowed.get(name)];
		if (source !== undefined) visit(source);
		if (text === undefined) return;
		texts.set(name, [...(texts.get(name) ?? []), text.replaceAll(INLINE_IMPORT, '$2')]);
		for (const used of placesUsedBy(text, file)) visit(used);
	};
	for (const [entry, {types}] of Object.entries(manifest.exports)) {
		if (types === undefined) continue;
		const file = resolve(root, types);
		const {exported} = moduleOf(file);
		texts.set(`exports of ${join('ringproof', entry)}`, [...exported]);
		for (const name of exported) visit({file, name});
	}
	return new Map([...texts].map(([name, all]) => [name, `${all.toSorted().join('\n')}\n`]));
}

/** The names of the declarations that have `any` more often than before. */
export function gainingAny(before: Declarations, after: Declarations): readonly string[] {
	const count = (text = '') =>
		namesIn(text.replaceAll(/\.ZodAny\b/g, ' any')).filter(name => name === 'any').length;
	return [...after.keys()].filter(name => count(after.get(name)) > count(before.get(name)));
}

function readModule(file: string): Module {
	const declared = new Map<string, string>();
	const borrowed = new Map<string, Place>();
	const exported = new Set<string>();
	for (const statement of statementsOf(file)) {
		const [, isExported, name] = DECLARATION.exec(statement) ?? [];
		const [, keyword, list, from] = LIST.exec(statement) ?? [];
		if (name !== undefined) {
			const text = statement.replace(/^(export )?(declare )?/, '');
			declared.set(name, declared.has(name) ? `${declared.get(name)}\n${text}` : text);
			if (isExported !== undefined) exported.add(name);
		} else if (list !== undefined) {
			const source = from === undefined ? file : fileOf(from, file);
			for (const [ours, theirs] of namesOfList(list)) {
				borrowed.set(ours, {file: source, name: theirs});
				if (keyword === 'export') exported.add(ours);
			}
		} else if (!/^import .*['"][^.][^'"]*['"];$/.test(statement)) {
			throw new Error(`${file} has a statement that is not understood: ${statement}`);
		}
	}
	return {declared, borrowed, exported: [...exported]};
}

/** Each name in an import or export, with the one that it has where it comes from. */
const namesOfList = (list: string): readonly (readonly [string, string])[] =>
	[...list.matchAll(/(?:type )?([\w$]+)(?: as ([\w$]+))?/g)].map(
		([, theirs = '', ours = theirs]) => [ours, theirs],
	);

function statementsOf(file: string): readonly string[] {
	return readFileSync(file, 'utf8')
		.replaceAll(STRING_OR_COMMENT, found => (found.startsWith('/*') ? '' : found))
		.replaceAll(/^\s*\n/gm, '')
		.split(/\n(?=(?:import|export|declare|type|interface) )/)
		.map(statement => statement.trim());
}

function placesUsedBy(text: string, file: string): readonly Place[] {
	const imported = [...text.matchAll(INLINE_IMPORT)].map(([, from = '', name = '']) => ({
		file: fileOf(from, file),
		name,
	}));
	return [...imported, ...namesIn(text).map(name => ({file, name}))];
}

const namesIn = (text: string): readonly string[] => text.replaceAll(STRING, '').match(NAME) ?? [];

const fileOf = (specifier: string, importer: string): string =>
	resolve(dirname(importer), specifier.replace(/\.[jt]s$/, '.d.ts'));
