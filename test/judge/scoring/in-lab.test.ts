/** The words of the lab's results, from histories written by hand. */
import test from 'ava';
import {openDesign} from '../../../src/app/design/design.ts';
import type {RttPair} from '../../../src/engines/interface/probe.types.ts';
import type {ScenarioRun} from '../../../src/engines/interface/run.types.ts';
import {buildLabRows} from '../../../src/judge/scoring/in-lab/rows.ts';
import {pickLabRuns} from '../../../src/judge/scoring/in-lab/runs.ts';
import {judge} from '../../../src/judge/scoring/judge.ts';
import {ran} from '../../_support/history.ts';
import {ACTIVE_BACKUP_OFFICE} from '../../_support/office.ts';
import {TWO_HALLS} from '../../_support/two-halls.ts';
import {pacemakerText} from '../../engines/simulator/_support/pacemaker.ts';

const {network} = openDesign(TWO_HALLS);
const NODES = ['e1', 'e2', 'w1', 'w2'];

const rowOf = (id: string, measured: ScenarioRun, ...simulated: readonly ScenarioRun[]) =>
	buildLabRows(network, pickLabRuns(network, [measured]), {simulated}).find(row => row.id === id);

/** The halls are split at 1 s, and each notices it at `atMs`. */
const split = (atMs: number, [east, west]: readonly [boolean, boolean], voteMs?: number) =>
	ran('halves-apart', ({at}) => {
		at(0).whole(NODES);
		at(1000).phase('faults', 'begin');
		at(1000).fault('split', 'start', []);
		for (const [index, node] of NODES.entries()) {
			at(atMs).formed(node, index < 2 ? [1, 2] : [3, 4], index < 2 ? east : west);
		}
		for (const node of voteMs === undefined ? [] : ['e1', 'e2']) {
			at(voteMs ?? 0).quorum(node, true);
		}
		at(30_000).phase('faults', 'end');
	});

test('a partition says who kept quorum, and what the simulator did if that is something else', t => {
	const sound = split(8000, [true, false]);
	const agreeing = rowOf('partition', sound, split(7500, [true, false]));
	t.like(agreeing, {labMs: 7000, simulatedMs: 6500});
	t.regex(agreeing?.text ?? '', /^No split brain: e1 and e2 kept .* 7 s \(simulator: 6.5 s\)/);
	t.regex(
		rowOf('partition', split(8000, [false, false]))?.text ?? '',
		/^No split brain: both sides lost/,
	);
	const voted = rowOf('partition', split(8000, [false, false], 12_000));
	t.regex(voted?.text ?? '', /only e1 and e2 regained it after 11 s/);
	const broken = rowOf('partition', split(8000, [true, true]), sound);
	t.like(broken, {labMs: null, simulatedMs: null});
	t.regex(broken?.text ?? '', /^Split brain: .*\(simulator: e1 and e2 kept quorum/);
});

test('round trips are below 2 ms by their upper bound, and not below by their lower one', t => {
	const leadOf = (figures: Partial<RttPair>) =>
		rowOf(
			'latency',
			ran('steady-state', ({at}) => at(0).rtt('e1', 'w1', figures)),
		)?.text.split(':')[0];
	t.deepEqual([{}, {p99Ms: 2.5}, {minMs: 6, p99Ms: 7}, {received: 50}].map(leadOf), [
		'Below 2 ms',
		'Too close to 2 ms to tell',
		'Not below 2 ms',
		'Unknown',
	]);
});

test('where the answer on latency is open, the lab gives no verdict, and says what it added', t => {
	const atLeast = {p50Ms: 1, p95Ms: 1, p99Ms: 1, maxMs: 1};
	const slowMotion = {factor: 20, labMs: 0.3, tunnelMs: 0, atLeast};
	const rowIn = (design: string, p99Ms: number) => {
		const own = openDesign(design).network;
		const run = ran('steady-state', ({at}) => at(0).rtt('e1', 'w1', {p99Ms, slowMotion}));
		const {answers} = judge({network: own, runs: []});
		return buildLabRows(own, pickLabRuns(own, [run]), {answers, simulated: []})[0];
	};
	const farApart = TWO_HALLS.replace('west: {}', 'west: {place: 120km}').replace(
		', length: 500m',
		'',
	);
	for (const p99Ms of [1.5, 2.5]) {
		t.like(rowIn(farApart, p99Ms), {labMs: null, simulatedMs: null});
		t.regex(rowIn(farApart, p99Ms)?.text ?? '', /^No verdict: .* added up to 0.3 ms/);
	}
	t.regex(rowIn(TWO_HALLS, 1.5)?.text ?? '', /^Below 2 ms/);
});

test('the round trip under load is shown with the buffer that it assumes', t => {
	const shared = openDesign(ACTIVE_BACKUP_OFFICE.oneLink).network;
	const runs = [
		ran('steady-state', ({at}) => at(0).rtt('pve1', 'pve2', {})),
		ran('under-load', ({at}) => {
			at(0).fault('load', 'start', []);
			at(1000).rtt('pve1', 'pve2', {p99Ms: 0.71});
		}),
	];
	const [row] = buildLabRows(shared, pickLabRuns(shared, runs), {simulated: []});
	t.regex(
		row?.text ?? '',
		/Under load, 99 % took at most 0.71 ms, assuming a buffer of \d+ \w+\.$/,
	);
});

test('what the lab did not finish is not shown as a result', t => {
	const run = {
		...split(8000, [true, false]),
		status: 'failed',
		reason: 'The cluster did not form.',
	} as const;
	t.like(rowOf('partition', run), {
		run: null,
		labMs: null,
		text: 'Not run. The cluster did not form.',
	});
});

test('two sides with quorum are no split brain where Pacemaker waits for a fence', t => {
	const fenced = openDesign(pacemakerText()).network;
	const run = ran('servers-apart', ({at}) => {
		at(0).whole(['n1', 'n2', 'n3']);
		at(1000).phase('faults', 'begin');
		at(1000).fault('split', 'start', []);
		at(5000).formed('n1', [1], true);
		at(5000).formed('n2', [2, 3], true);
		at(5000).formed('n3', [2, 3], true);
		at(30_000).phase('faults', 'end');
	});
	const rows = buildLabRows(fenced, pickLabRuns(fenced, [run]), {simulated: []});
	t.regex(rows.find(({id}) => id === 'partition')?.text ?? '', /^Left to fencing: both sides/);
});
