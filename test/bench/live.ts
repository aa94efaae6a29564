/**
 * The wall time of whole live proofs, this build beside an old one. It needs a quiet machine, and the node images of both builds.
 *
 *   npm run bench live                              whole proofs, quick ones, split-brain, and a test of each node
 *   npm run bench live -- --only office,company     some of those
 *   npm run bench live -- topology/tap-overlay.yaml these designs
 *   npm run bench live -- --old none                or another revision, or the folder of a built checkout
 *
 * `limit` is what no schedule can beat: one lab's start, the runs that need the host to themselves, and the longest other one.
 */
import {mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {availableParallelism, cpus, tmpdir} from 'node:os';
import {basename, join, resolve} from 'node:path';
import {parseArgs} from 'node:util';
import {partition} from 'es-toolkit/array';
import {sum} from 'es-toolkit/math';
import type {HistoryEvent} from '../../src/engines/interface/history.types.ts';
import type {Result} from '../../src/judge/scoring/result.types.ts';
import {LAST_RELEASE} from '../released/_support/releases.ts';
import {builtFolder} from './_support/built-folder.ts';
import {runCommand} from './_support/run-command.ts';

const {values: options, positionals: designs} = parseArgs({
	allowPositionals: true,
	options: {old: {type: 'string', default: LAST_RELEASE}, only: {type: 'string'}},
});

const EACH_NODE = `schemaVersion: 2
title: Any node loses power
steps:
  - {fault: node-kill, target: 'each:node'}
  - expect: {quorate: others, within: 15s}
`;

const CASES: Readonly<Record<string, readonly string[]>> = {
	office: ['office.yaml'],
	company: [resolve('topology/gallery/company.yaml')],
	'split-brain': ['office.yaml', '--scenario', 'split-brain'],
	'six-quick': [resolve('test/bench/designs/six-ceph-nodes.yaml'), '--quick'],
	'seven-quick': [resolve('test/bench/designs/seven-in-two-rooms.yaml'), '--quick'],
	'each-node': ['office.yaml', '--scenario', 'each-node.yaml'],
};

const LIMIT_S = 3600;

const cases =
	designs.length > 0
		? designs.map(design => [basename(design, '.yaml'), [resolve(design)]] as const)
		: Object.entries(CASES).filter(([name]) => options.only?.split(',').includes(name) ?? true);
const builds = Object.entries({
	new: '.',
	...(options.old !== 'none' && {old: builtFolder(options.old)}),
});
const cwd = mkdtempSync(join(tmpdir(), 'ringproof-live-'));
try {
	const [, office = ''] =
		/```yaml\n(# cluster.yaml\n.*?)```/s.exec(readFileSync('README.md', 'utf8')) ?? [];
	writeFileSync(join(cwd, 'office.yaml'), office);
	writeFileSync(join(cwd, 'each-node.yaml'), EACH_NODE);
	print(`${availableParallelism()} cores, ${cpus()[0]?.model ?? 'unknown processor'}`);
	print('', 'build', 'wall s', 'new/this', 'limit s', 'runs', 'skewed', 'repeated', 'exit code');
	for (const [name, words] of cases) {
		let newS: number | undefined;
		for (const [build, checkout] of builds) {
			const command = ['prove', ...words, '--engine', 'docker', '--out', build];
			const {wallS = NaN, exitCode = '-'} =
				(await runCommand(command, {checkout, cwd, limitS: LIMIT_S})) ?? {};
			newS ??= wallS;
			const saved = (file: string): string =>
				readFileSync(join(cwd, build, 'latest', file), 'utf8');
			const result = JSON.parse(saved('result.json')) as Result;
			// The lab's runs come first, and their clock begins with the lab's start.
			const [firstEvent = ''] = saved('history/01.ndjson').split('\n');
			const startMs = (JSON.parse(firstEvent) as HistoryEvent).atMs;
			print(
				name,
				build,
				wallS.toFixed(0),
				(newS / wallS).toFixed(2),
				...countsOf(result, startMs),
				exitCode,
			);
		}
	}
} finally {
	rmSync(cwd, {recursive: true, force: true});
}

function countsOf({scenarios, engine}: Result, startMs: number): readonly number[] {
	const live = scenarios.filter(
		({evidence, status}) => evidence === 'measured' && status !== 'not-applicable',
	);
	const [alone = [], shared = []] = partition(live, ({id}) =>
		['steady-state', 'under-load'].includes(id),
	).map(runs => runs.map(({durationMs}) => durationMs));
	const repeated = engine.notes.find(note => note.startsWith('Taken from a second run'));
	return [
		Math.round((startMs + sum(alone) + Math.max(0, ...shared)) / 1000),
		live.length,
		live.filter(({untrusted}) => untrusted !== null).length,
		repeated?.split(': ')[1]?.split(', ').length ?? 0,
	];
}

function print(name: string, ...cells: readonly (string | number)[]): void {
	process.stdout.write(
		`${name.padEnd(28)}${cells.map(cell => String(cell).padStart(10)).join('')}\n`,
	);
}
