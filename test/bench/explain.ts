/**
 * How often `ringproof explain --design` names the cause of an outage, and how fast it reads. Failures are drawn by chance
 * and simulated, with another seed than the tries that explain them; only what the nodes’ daemons would have logged is
 * kept, in whole seconds. A cause counts as named when it, or what leaves the very same lines on every node, is meant.
 *
 * `npm run bench explain [-- --json] [--runs 120]`
 */
import {readFile} from 'node:fs/promises';
import {parseArgs} from 'node:util';
import {
	type SuspectFailure,
	listSuspectFailures,
	runFailure,
	tryFailures,
} from '../../src/app/explain/try-failures.ts';
import {openDesign, type Design} from '../../src/app/design/design.ts';
import {explain} from '../../src/app/explain/explain.ts';
import {createPrng, type Prng} from '../../src/core/prng.ts';
import {logMerger} from '../../src/operations/explain/reading/merge-files.ts';
import {simulateLogs} from '../../src/operations/explain/design/simulated-logs.ts';

const DESIGNS = [
	'reference-three-node',
	'reference-two-node-qdevice',
	'openvpn-three-node-client-to-client',
	'tinc-three-node',
	'openvpn-two-node',
	'nonprofit-two-plus-one',
];
const ZERO_MS = Date.UTC(2026, 10, 21, 3);
const CLOCK_AHEAD_MS = 30_000;

/** What the logs lack. */
const CONDITIONS = ['all logs', 'one log missing', 'clocks 30 s apart'] as const;
type Condition = (typeof CONDITIONS)[number];
type Tally = {
	runs: number;
	first: number;
	amongThree: number;
	/** Failures that the first answer leaves open, of all runs together. */
	named: number;
};

async function main(): Promise<void> {
	const {values} = parseArgs({
		options: {json: {type: 'boolean', default: false}, runs: {type: 'string', default: '120'}},
	});
	const runs = Number(values.runs);
	const tallies = new Map<Condition, Tally>(
		CONDITIONS.map(condition => [condition, {runs: 0, first: 0, amongThree: 0, named: 0}]),
	);
	const missed: string[] = [];
	const prng = createPrng(2026);
	for (const name of DESIGNS) {
		const file = `topology/${name}.yaml`;
		const design = openDesign(await readFile(file, 'utf8'), file);
		// What nobody logs cannot be explained.
		const visible = (
			await tryFailures(design.network, listSuspectFailures(design.network), {seeds: [99]})
		).map(({failure}) => failure);
		for (let index = 0, seed = 1000; index < runs / DESIGNS.length; seed += 1) {
			const truth = visible[prng.below(visible.length)];
			const run = truth && (await runFailure(design.network, truth, seed));
			const logs = run && simulateLogs(design.network, run, ZERO_MS);
			// Some are noticed by nobody this time.
			if (truth === undefined || logs === undefined || !saysSomething(logs)) {
				continue;
			}
			index += 1;
			for (const condition of CONDITIONS) {
				const place = await placeOf(truth, {design, logs: spoilt(logs, condition, prng)});
				count(tallies.get(condition), place);
				if (place === null || place.index > 2) {
					missed.push(`${name}, ${condition}: ${truth.title}`);
				}
			}
		}
	}
	const result = {
		conditions: Object.fromEntries(tallies),
		megabytesPerSecond: readingPace(),
		missed,
	};
	process.stdout.write(`${values.json ? JSON.stringify(result) : inWords(result)}\n`);
}

type Logs = ReadonlyMap<string, readonly string[]>;

const saysSomething = (logs: Logs): boolean =>
	[...logs.values()].flat().some(line => !line.includes(' CRON['));

/** One node, drawn by chance, lacks its log or has another time. */
function spoilt(logs: Logs, condition: Condition, prng: Prng): Logs {
	const nodes = [...logs.keys()];
	const chosen = nodes[prng.below(nodes.length)];
	if (condition === 'one log missing') {
		return new Map([...logs].filter(([node]) => node !== chosen));
	}
	const late = (line: string): string =>
		new Date(Date.parse(line.slice(0, 19) + 'Z') + CLOCK_AHEAD_MS).toISOString().slice(0, 19) +
		line.slice(19);
	return condition === 'all logs'
		? logs
		: new Map([...logs].map(([node, lines]) => [node, node === chosen ? lines.map(late) : lines]));
}

type Place = {readonly index: number; readonly namedCount: number};

async function placeOf(
	truth: SuspectFailure,
	{design, logs}: {readonly design: Design; readonly logs: Logs},
): Promise<Place | null> {
	const files = [...logs].map(([name, lines]) => ({name: `${name}.log`, text: [lines.join('\n')]}));
	const {explanation} = await explain(files, {design}).catch(() => ({explanation: null}));
	const cause = explanation?.cause ?? null;
	const index = cause?.suspects.findIndex(({titles}) => titles.includes(truth.title)) ?? -1;
	return cause === null || index < 0
		? null
		: {index, namedCount: cause.suspects[0]?.titles.length ?? 0};
}

function count(tally: Tally | undefined, place: Place | null): void {
	if (tally === undefined) {
		return;
	}
	tally.runs += 1;
	if (place !== null) {
		tally.first += place.index === 0 ? 1 : 0;
		tally.named += place.namedCount;
		tally.amongThree += place.index < 3 ? 1 : 0;
	}
}

/** Of a log as nodes write it, of which little matters, in MB to a second of the processor’s time. */
function readingPace(): number {
	const lines = Array.from({length: 400_000}, (_, index) => {
		const stamp = new Date(ZERO_MS + index * 250).toISOString().slice(0, 19);
		const matters = index % 500 === 0;
		return `${stamp}+0000 pve1 ${
			matters
				? 'corosync[7]:   [KNET  ] link: host: 2 link: 0 is down'
				: `sshd[${String(index)}]: Accepted publickey for root from 192.0.2.7 port 50222 ssh2`
		}`;
	});
	const byteCount = lines.reduce((sum, line) => sum + line.length + 1, 0);
	const begin = process.cpuUsage();
	const writer = logMerger(ZERO_MS);
	lines.forEach(writer.file('pve1.log'));
	writer.finish();
	const {user, system} = process.cpuUsage(begin);
	return Math.round(byteCount / (user + system));
}

type Result = {
	readonly conditions: Readonly<Record<string, Tally>>;
	readonly megabytesPerSecond: number;
	readonly missed: readonly string[];
};

function inWords({conditions, megabytesPerSecond, missed}: Result): string {
	const share = (part: number, whole: number): string => `${((100 * part) / whole).toFixed(0)} %`;
	return [
		...Object.entries(conditions).map(
			([condition, {runs, first, amongThree, named}]) =>
				`${condition}: the true cause is in the first answer in ${share(first, runs)}, ` +
				`among the first three in ${share(amongThree, runs)} of ${String(runs)}; ` +
				`the first answer leaves ${(named / runs).toFixed(1)} failures open`,
		),
		`${String(megabytesPerSecond)} MB read to a second of the processor’s time`,
		...(missed.length === 0
			? []
			: ['', 'Not among the first three:', ...missed.map(line => `  ${line}`)]),
	].join('\n');
}

await main();
