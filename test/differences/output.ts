/** All that a command puts out, without what differs from one run to the next. */
import {mkdtemp, readdir, readFile, rm} from 'node:fs/promises';
import {tmpdir} from 'node:os';
import {join, relative, resolve} from 'node:path';
import {pathToFileURL} from 'node:url';
import {createTwoFilesPatch} from 'diff';
import type {runCli} from '../../src/cli/run-cli.ts';
import {memoryTerminal} from '../_support/terminal.ts';
import {type Call, INPUTS, OUT, SAVED_RUN} from './calls.ts';

/** The exit code, both streams and each file, by name. */
export type Output = ReadonlyMap<string, string>;
export type Build = (call: Call) => Promise<Output>;

/** The wall clock and the digest of the code. Simulated times are results, and stay. */
const VARYING: readonly (readonly [RegExp, string])[] = [
	[/\d{4}-\d\d-\d\d[T ]\d\d[:-]?\d\d([:-]?\d\d(\.\d+)?)?Z?|\b\d{8}-\d{6}\b/g, 'TIME'],
	[/\d{4}-\d\d-\d\d\s+at\s+\d\d:\d\d(?=\s+UTC)/g, 'TIME'],
	[/^( {2}| {4})"(durationMs|build)": .*/gm, '$1"$2"'],
	[/\b[0-9a-f]{12}\b(?=(-\d+-of-\d+)?\.ndjson)/g, 'DIGEST'],
	[
		/(?<=<test(?:suites?|case) .* time=")[\d.]+|(?<=It took |TIME UTC; )[^;]+?(?=[.;] )/g,
		'DURATION',
	],
	[/^ *\d+ s {2}.*\n/gm, ''],
];

/** Both builds run in this process, because starting Node.js takes longer than most commands. */
export async function openBuild(folder: string): Promise<Build> {
	const entry = pathToFileURL(resolve(folder, 'build/src/cli/run-cli.js'));
	const build = (await import(entry.href)) as {runCli: typeof runCli};
	const savedRuns = new Map<string, string>();
	const withSavedRun = async (word: string): Promise<string> => {
		const [, design] = SAVED_RUN.exec(word) ?? [];
		if (design !== undefined && !savedRuns.has(design)) {
			const runs = await mkdtemp(join(INPUTS, 'runs-'));
			await build.runCli(
				['prove', design, '--engine', 'simulator', '--out', runs],
				memoryTerminal().terminal,
			);
			savedRuns.set(design, join(runs, 'latest'));
		}
		return word.replace(SAVED_RUN, savedRuns.get(design ?? '') ?? '');
	};
	return async call => {
		const out = await mkdtemp(join(tmpdir(), 'ringproof-differences-'));
		try {
			const {terminal, written} = memoryTerminal();
			const args = await Promise.all(call.map(word => withSavedRun(word.replace(OUT, out))));
			const exitCode = await build.runCli(args, terminal);
			const texts: (readonly [string, string])[] = [
				['exit code', `${exitCode}\n`],
				['standard output', written.out],
				['standard error', written.err],
				...(await filesIn(out)),
			];
			return new Map(texts.map(([name, text]) => [steady(name, out), steady(text, out)]));
		} finally {
			await rm(out, {recursive: true});
		}
	};
}

/** A unified diff for each part that differs. */
export function differences(before: Output, after: Output): readonly string[] {
	return [...new Set([...before.keys(), ...after.keys()])]
		.filter(name => before.get(name) !== after.get(name))
		.map(name => {
			const [old = '', current = ''] = [before.get(name), after.get(name)];
			const options = {context: 1, maxEditLength: 2000};
			const patch = createTwoFilesPatch(name, name, old, current, 'old', 'new', options);
			return patch?.replace(/^(Index: .*\n)?=+\n/, '') ?? `${name}: too many lines differ\n`;
		});
}

function steady(text: string, out: string): string {
	const placed = text.replaceAll(relative('.', out), OUT).replaceAll(out, OUT);
	return VARYING.reduce((left, [pattern, name]) => left.replaceAll(pattern, name), placed);
}

async function filesIn(folder: string): Promise<readonly (readonly [string, string])[]> {
	const entries = await readdir(folder, {recursive: true, withFileTypes: true});
	const paths = entries.filter(entry => entry.isFile()).map(one => join(one.parentPath, one.name));
	return Promise.all(
		paths.sort().map(async path => [relative(folder, path), await readFile(path, 'utf8')] as const),
	);
}
