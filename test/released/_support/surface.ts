/** The public surface of a built checkout, one name per line: what users' programs may depend on. */
import {existsSync} from 'node:fs';
import {readdir} from 'node:fs/promises';
import {join, resolve} from 'node:path';
import {pathToFileURL} from 'node:url';

/** Runs the checkout's command line and returns standard output. */
export type Run = (args: readonly string[]) => Promise<string>;

const DESIGN = 'test/fixtures/released/design.yaml';
const ONE_SWITCH = 'topology/gallery/two-nodes-and-a-pi.yaml';
const CONFIGURATION = 'test/fixtures/released/corosync.conf';

const jsonCommands = (out: string): readonly (readonly [string, ...string[]])[] => [
	['check', DESIGN],
	['prove', DESIGN, '--engine', 'simulator', '--scenario', 'node-crash', '--out', out],
	['explore', DESIGN, '--depth', '1', '--simulate', 'none', '--workers', '1', '--out', out],
	// Only a finding that stops every guest, or the like, has a `harm`.
	['check', ONE_SWITCH],
	['prove', ONE_SWITCH, '--engine', 'simulator', '--scenario', 'node-crash', '--out', out],
	['explore', ONE_SWITCH, '--depth', '1', '--simulate', 'none', '--workers', '1', '--out', out],
	// Only here is it uncertain whether the needed steps are enough.
	['check', 'test/fixtures/released/open-question.yaml'],
	['compare', DESIGN, DESIGN, '--static'],
	['advise', DESIGN, '--workers', '1'],
	// Its repair changes a server, which brings further fields.
	['advise', 'topology/gallery/two-rooms.yaml', '--workers', '1'],
	['import', CONFIGURATION],
	['audit', DESIGN, CONFIGURATION],
	['explain', 'test/fixtures/logs/all-reset'],
	['plan', DESIGN, '--rolling', 'nodes'],
	['plan', DESIGN, '--shutdown'],
];

export async function surfaceOf(root: string, run: Run, out: string): Promise<readonly string[]> {
	const [list = ''] = (await run(['--help'])).split('\nExamples');
	const commands = (list.match(/(?<=^ {2})[a-z][a-z-]*/gm) ?? []).filter(name => name !== 'help');
	const names = [...(await exportsOf(root)), ...(await shippedFiles(root))];
	for (const command of commands) {
		names.push(`command ${command}`, ...flagsIn(command, await run([command, '--help'])));
	}
	for (const document of ['design', 'scenario', 'result']) {
		const schema = JSON.parse(await run(['schema', document])) as Schema;
		names.push(...schemaKeys(schema, `schema ${document} `, schema));
	}
	for (const args of jsonCommands(out).filter(([command]) => commands.includes(command))) {
		const value = JSON.parse(await run([...args, '--json'])) as {checks: {id: string}[]};
		names.push(...fieldsOf(value, `json ${args[0]} `));
		if (args[0] === 'check') {
			names.push(...value.checks.map(({id}) => `check ${id}`));
		}
	}
	return [...new Set(names)].sort();
}

async function exportsOf(root: string): Promise<readonly string[]> {
	const names: string[] = [];
	for (const entry of ['index', 'node']) {
		const file = resolve(root, `build/src/app/${entry}.js`);
		const module = existsSync(file) ? ((await import(pathToFileURL(file).href)) as object) : {};
		names.push(...Object.keys(module).map(name => `export ${entry} ${name}`));
	}
	return names;
}

async function shippedFiles(root: string): Promise<readonly string[]> {
	return (await readdir(join(root, 'scenarios')))
		.filter(name => name.endsWith('.yaml'))
		.map(name => `scenario ${name.replace('.yaml', '')}`);
}

function flagsIn(command: string, help: string): readonly string[] {
	const options = help.split('Options:')[1]?.split('\n\n')[0] ?? '';
	return options.split(/\n(?= {2}-)/).flatMap(option => {
		const flags = /^ {2}((?:-\w, )?--[\w-]+)/.exec(option)?.[1]?.split(', ') ?? [];
		const choices = /choices:([^)]*)/.exec(option)?.[1]?.match(/"[^"]+"/g) ?? [];
		return flags.flatMap(flag =>
			['', ...choices].map(choice => `flag ${command} ${flag} ${choice}`.trim()),
		);
	});
}

type Schema = {
	$ref?: string;
	$defs?: Record<string, Schema>;
	properties?: Record<string, Schema>;
	additionalProperties?: Schema | boolean;
	items?: Schema;
	enum?: unknown[];
} & Partial<Record<'anyOf' | 'oneOf' | 'allOf', Schema[]>>;

function schemaKeys(given: Schema, path: string, root: Schema): readonly string[] {
	const schema = {...root.$defs?.[given.$ref?.split('/').at(-1) ?? ''], ...given};
	const {properties = {}, items, additionalProperties, anyOf, oneOf, allOf} = schema;
	const inner = [items, additionalProperties, anyOf, oneOf, allOf].flat();
	return [
		...(schema.enum ?? []).map(value => `${path}=${String(value)}`),
		...inner.flatMap(one => (typeof one === 'object' ? schemaKeys(one, path, root) : [])),
		...Object.entries(properties).flatMap(([key, one]) => [
			`${path}.${key}`,
			...schemaKeys(one, `${path}.${key}`, root),
		]),
	];
}

export function fieldsOf(value: unknown, path: string): readonly string[] {
	if (Array.isArray(value)) {
		return value.flatMap(item => fieldsOf(item, path));
	}
	return typeof value === 'object' && value !== null
		? Object.entries(value).flatMap(([key, one]) => [
				`${path}.${key}`,
				...fieldsOf(one, `${path}.${key}`),
			])
		: [];
}
