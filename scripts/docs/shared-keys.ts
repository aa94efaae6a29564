/**
 * The sections of a reference, for reading: keys that several mappings have stand once, in a table of their own, and what hardly
 * any design says is folded.
 */
import {isDeepStrictEqual} from 'node:util';
import {joined} from '../../src/core/text.ts';
import {
	asSchema,
	groupedBy,
	keyRows,
	keyTable,
	linkTo,
	table,
	type Schema,
} from './reference-page.ts';

export type Mapping = {
	/** Such as `cables.<name>`; empty for the document itself. */
	readonly path: string;
	readonly schema: Schema;
};

type SharedKeys = {readonly title: string; readonly properties: Readonly<Record<string, Schema>>};

/** A table of its own has to save as many rows elsewhere. */
const ROWS_SAVED_MIN = 3;

/** What a table of shared keys is called, by one of its keys. */
const TITLES: Readonly<Record<string, string>> = {
	oneWayDelay: 'Line settings',
	underlay: 'Tunnel settings',
	spanningTree: 'Bridge settings',
	reliability: 'Failure rates',
	price: 'Prices',
};

/** A mapping with no more keys, at any depth, stands among those of the mapping around it. */
const KEYS_WITHIN_MAX = 6;

/** Fewer are not worth a click. */
const FOLDED_MIN = 2;

/** `common`: the keys that are never folded. */
export function referenceSections(root: Schema, common: ReadonlySet<string>): readonly string[] {
	const [document, ...mappings] = mappingsOf(root, '');
	const shared = sharedKeys(mappings);
	return [
		`## The document\n\n${keyTable(document?.schema ?? {})}`,
		...mappings.map(mapping => {
			const first = mappings.find(other => hasSameKeys(other, mapping)) ?? mapping;
			const section = mappingSection(mapping, shared, common);
			return first === mapping || section === '' ? section : pointerSection(mapping, first);
		}),
		...shared.map(({title, properties}) => `## ${title}\n\n${foldedTable({properties}, common)}`),
	].filter(text => text !== '');
}

/** Every mapping with a section of its own, outer ones first. */
function mappingsOf(schema: Schema, path: string): readonly Mapping[] {
	const nested = Object.entries(schema.properties ?? {}).flatMap(([key, property]) =>
		mappingsIn(asSchema(property), path === '' ? key : `${path}.${key}`)
			.filter(([, inner]) => path === '' || !isSmall(inner))
			.flatMap(([at, inner]) => mappingsOf(inner, at)),
	);
	return [{path, schema}, ...nested];
}

/** The mappings with fixed keys behind a property: itself, a list's entries, a named entry, or a kind of it. */
function mappingsIn(schema: Schema, path: string): readonly (readonly [string, Schema])[] {
	if (schema.properties !== undefined) {
		return [[path, schema]];
	}
	if (schema.items !== undefined && !Array.isArray(schema.items)) {
		return mappingsIn(asSchema(schema.items), `${path}[]`);
	}
	const kinds = schema.oneOf ?? schema.anyOf ?? [];
	if (kinds.length > 0) {
		return kinds.flatMap(kind => {
			const inner = asSchema(kind);
			const constant = asSchema(inner.properties?.['kind'] ?? {}).const;
			return mappingsIn(inner, typeof constant === 'string' ? `${path} (${constant})` : path);
		});
	}
	const values = schema.additionalProperties;
	return typeof values === 'object' ? mappingsIn(asSchema(values), `${path}.<name>`) : [];
}

const isSmall = (schema: Schema): boolean => keysWithin(schema) <= KEYS_WITHIN_MAX;

function keysWithin({properties = {}}: Schema): number {
	const counts = Object.values(properties).map(property =>
		mappingsIn(asSchema(property), '').reduce((sum, [, inner]) => sum + keysWithin(inner), 1),
	);
	return counts.reduce((sum, count) => sum + count, 0);
}

/** Keys of one meaning that stand in the same mappings, such as all settings of a line. */
function sharedKeys(mappings: readonly Mapping[]): readonly SharedKeys[] {
	const places = new Map<string, string[]>();
	for (const {path, schema} of mappings) {
		for (const entry of Object.entries(schema.properties ?? {})) {
			const name = JSON.stringify(entry);
			places.set(name, [...(places.get(name) ?? []), path]);
		}
	}
	const groups = groupedBy(places, ([, paths]) => paths.join('\n'));
	return [...groups.values()]
		.filter(keys => keys.length * ((keys[0]?.[1].length ?? 0) - 1) >= ROWS_SAVED_MIN)
		.flatMap(keys => {
			const entries = keys.map(([name]) => JSON.parse(name) as [string, Schema]);
			const title = entries.map(([key]) => TITLES[key]).find(known => known !== undefined);
			// Without a name of their own they are no group that anybody would look for.
			return title === undefined ? [] : [{title, properties: Object.fromEntries(entries)}];
		});
}

const hasSameKeys = (a: Mapping, b: Mapping): boolean =>
	isDeepStrictEqual(
		[a.schema.properties, a.schema.required],
		[b.schema.properties, b.schema.required],
	);

function pointerSection({path, schema}: Mapping, first: Mapping): string {
	const own = schema.description === first.schema.description ? '' : `${schema.description ?? ''} `;
	const link = linkTo(`\`${first.path}\``);
	return `## \`${path}\`\n\n${own}It has the keys of ${link}.\n`;
}

function mappingSection(
	{path, schema}: Mapping,
	shared: readonly SharedKeys[],
	common: ReadonlySet<string>,
): string {
	const entries = Object.entries(schema.properties ?? {});
	const groupOf = ([key, property]: (typeof entries)[number]): SharedKeys | undefined =>
		shared.find(({properties}) => JSON.stringify(properties[key]) === JSON.stringify(property));
	const own = entries.filter(entry => groupOf(entry) === undefined);
	if (own.length === 0) {
		return '';
	}
	const links = [...new Set(entries.map(groupOf))]
		.filter(group => group !== undefined)
		.map(({title}) => linkTo(title.toLowerCase()));
	return [
		`## \`${path}\`\n`,
		`${schema.description ?? ''}${links.length > 0 ? ` Also has ${joined(links)}.` : ''}\n`,
		foldedTable({...schema, properties: Object.fromEntries(own)}, common),
	].join('\n');
}

type Row = {
	readonly keys: readonly string[];
	readonly cells: readonly string[];
	readonly isShown: boolean;
};

function foldedTable(schema: Schema, common: ReadonlySet<string>): string {
	const rows = rowsWithin(schema, common);
	const rare = rows.filter(({isShown}) => !isShown);
	if (rare.length < FOLDED_MIN) {
		return tableOf(rows);
	}
	const keys = rare.flatMap(row => row.keys);
	const names = keys
		.filter(key => !keys.some(outer => /^[.[]/.test(key.replace(outer, ''))))
		.map(key => `<code>${markup(key)}</code>`);
	const folded = `<details><summary>${names.join(', ')}</summary>\n\n${tableOf(rare)}\n</details>\n`;
	const shown = rows.filter(({isShown}) => isShown);
	return shown.length === 0 ? folded : `${tableOf(shown)}\n${folded}`;
}

const tableOf = (rows: readonly Row[]): string =>
	table(
		['key', 'form', 'meaning'],
		rows.map(({cells}) => cells),
	);

const markup = (key: string): string => key.replaceAll('<', '&lt;').replaceAll('>', '&gt;');

/** With the keys of small mappings beneath their own, such as `bfd.minTx`. */
function rowsWithin(schema: Schema, common: ReadonlySet<string>, prefix = ''): readonly Row[] {
	const {required = []} = schema;
	return keyRows(schema, prefix).flatMap(({keys, property, cells}) => {
		const [key = '', ...others] = keys;
		const isShown = keys.some(name => common.has(name) || required.includes(name));
		const inner = others.length > 0 ? [] : mappingsIn(property, `${prefix}${key}`);
		const within = inner
			.filter(([, mapping]) => isSmall(mapping))
			.flatMap(([at, mapping]) => rowsWithin(mapping, common, `${at}.`));
		return [
			{keys: keys.map(name => `${prefix}${name}`), cells, isShown},
			...within.map(row => ({...row, isShown: isShown && row.isShown})),
		];
	});
}
