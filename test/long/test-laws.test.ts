/** Laws against false greens. Each compares two answers about chaos tests on one design, so no design needs a label. */
import {readFileSync} from 'node:fs';
import {setImmediate} from 'node:timers/promises';
import test, {type ExecutionContext} from 'ava';
import {parse, stringify} from 'yaml';
import {prove} from '../../src/app/prove/prove.ts';
import {groupBy} from '../../src/core/group-by.ts';
import {nodesOf} from '../../src/model/workload/participants.ts';
import {chaos, chaosTest} from '../_support/chaos.ts';
import {TWO_RACKS} from '../_support/small-clusters.ts';
import {sampled} from '../rooms/halves.ts';

const SHIPPED = [
	'reference-three-node',
	'openvpn-three-node-client-to-client',
	'gallery/two-nodes-and-a-pi',
	'gallery/two-rooms',
	'gallery/drbd-pair',
	'gallery/gluster-pair-arbiter',
	'gallery/vswitch',
];

const DESIGNS = new Map([
	['two racks', TWO_RACKS],
	...SHIPPED.map(name => [name, readFileSync(`topology/${name}.yaml`, 'utf8')] as const),
]);

const LIMITS = {
	membershipsMax: 0,
	withoutQuorumMax: '0s',
	reset: 'none',
	downtimeMax: '0s',
	stallMax: '0s',
	splitBrain: 'none',
};
const ALL_WELL = {
	quorate: 'members',
	services: 'running',
	users: 'reached',
	storage: 'usable',
	...LIMITS,
};

/** By the kind of a failure in the impact table: its fault, and the shipped scenario that tries it. */
const KINDS = new Map([
	['server', ['node-kill', 'node-crash']],
	['daemon', ['daemon-kill']],
	['switch', ['switch-down', 'switch-down']],
	['cable', ['cable-cut', 'cable-cut']],
	['uplink', ['uplink-down', 'uplink-down']],
	['provider', ['provider-down', 'provider-down']],
	['site', ['site-down', 'site-down']],
	['shared-risk', ['shared-risk', 'shared-risk-strikes']],
]);

type Tested = Awaited<ReturnType<typeof chaosTest>>;

/** Every test of every law is also held against its own story. */
function assertConsistent(t: ExecutionContext, {claims, happened, harm, runs, lines}: Tested) {
	const told = [happened, ...harm.map(({text}) => text)].join('; ');
	const contradictions = new Map([
		['splitBrain', /two partitions had quorum|ran on two nodes|diverged/],
		['withoutQuorumMax', /no quorum until the repair/],
		['downtimeMax', /(was|were) down until the repair/],
	]);
	const ticks = claims.filter(({status, found}) => status === 'pass' && !found.includes('fenced'));
	const wrong = ticks.filter(
		({key}) => runs.length === 1 && contradictions.get(key)?.test(told) === true,
	);
	t.deepEqual(wrong, [], `${lines} ${told}`);
}

async function subjectOf(design: string) {
	const {result, network} = await prove(design, {seed: 1});
	const byKind = groupBy(result.consequences, ({id}) => id.split(':')[0] ?? '');
	const failures = [...byKind].filter(([kind]) => KINDS.has(kind));
	return {design, result, network, nodes: nodesOf(network), failures};
}

type Subject = Awaited<ReturnType<typeof subjectOf>> & {
	readonly run: (body: object | string, design?: string) => Promise<Tested>;
};

const subjects = new Map<string, Awaited<ReturnType<typeof subjectOf>>>();

function law(title: string, hold: (t: ExecutionContext, subject: Subject) => Promise<void>) {
	test.serial(title, async t => {
		for (const [name, text] of sampled(DESIGNS)) {
			const subject = subjects.get(name) ?? (await subjectOf(text));
			subjects.set(name, subject);
			const run = async (body: object | string, design = text) => {
				await setImmediate();
				const one = await chaosTest(design, body);
				assertConsistent(t, one);
				return {...one, lines: `${name}: ${JSON.stringify(body)}\n${one.lines}`};
			};
			await hold(t, {...subject, run});
		}
	});
}

type Sections = Record<string, Record<string, object> | undefined>;

function edited(design: string, change: (sections: Sections) => object): string {
	const sections = parse(design, {merge: true}) as Sections;
	return stringify({...sections, ...change(sections)}, {aliasDuplicateObjects: false});
}

const requiring = (design: string, more: object) =>
	edited(design, ({requirements}) => ({requirements: {...requirements, ...more}}));

const worstFaults = ({nodes, failures}: Subject) => [
	{fault: 'partition', target: nodes.at(-1)},
	{fault: 'node-kill', target: nodes[0]},
	...failures
		.filter(([kind]) => ['switch', 'provider'].includes(kind))
		.map(([kind, [{id}]]) => ({fault: KINDS.get(kind)?.[0], target: id})),
];

law('what ten minutes refute gets no tick, wherever it is expected', async (t, subject) => {
	for (const fault of worstFaults(subject)) {
		const {failed} = await subject.run({steps: [fault, {wait: '10min'}], expect: ALL_WELL});
		const soon = {expect: {...LIMITS, within: '2s'}};
		const bodies = [
			{steps: [fault], expect: ALL_WELL},
			{steps: [fault, {expect: {...ALL_WELL, within: '2s'}}]},
			{steps: [fault, soon], expectAfterRepair: {mtu: 'fits'}},
			{steps: [{...fault, for: '10min'}], expect: LIMITS},
			{steps: [fault], expectAfterRepair: LIMITS},
			{steps: [{...fault, id: 'it'}, {heal: 'it'}], expect: LIMITS},
		];
		for (const body of bodies) {
			const {claims, lines} = await subject.run(body);
			const ticks = claims.filter(({key, status}) => status === 'pass' && failed.includes(key));
			t.deepEqual(
				ticks.map(({claim, found}) => `${claim}: ${found}`),
				[],
				lines,
			);
		}
	}
});

law('a leading wait, or an earlier test, changes no outcome', async (t, {design, nodes, run}) => {
	const body = (...steps: readonly object[]) => ({steps, expect: ALL_WELL});
	const fault = {fault: 'partition', target: nodes.at(-1)};
	const alone = await run(body(fault));
	t.deepEqual((await run(body({wait: '30s'}, fault))).failed, alone.failed, alone.lines);
	const both = [{fault: 'node-kill', target: 'members'}, fault].map(step => stringify(body(step)));
	const {result} = await chaos(both, {design});
	t.like(
		result.tests?.[1]?.claims,
		alone.claims.map(({key, status}) => ({key, status})),
	);
});

law(
	'a fault that has to show does, or is reported to hit nothing in use',
	async (t, {nodes, network, run}) => {
		const target = `node:${nodes.at(-1)}`;
		const ramp = {ramp: 'impairment', target};
		const cases = [
			[{fault: 'impairment', target, delay: '50ms'}, {roundTripMax: '40ms'}],
			[{...ramp, parameter: 'delay', values: ['1ms', '50ms'], hold: '5s'}, {roundTripMax: '40ms'}],
			[{...ramp, parameter: 'loss', values: ['1%', '100%']}, {membershipsMax: 0}],
			...['node-freeze', 'firewall-drops', 'multicast-block'].map(fault => [
				{fault, target},
				{membershipsMax: 0},
			]),
		];
		for (const [step, expect] of network.cluster === null ? [] : cases) {
			const {outcome, faults, lines} = await run({steps: [step], expect});
			t.true(outcome === 'failed' || faults?.[0]?.touchedNothing, lines);
		}
	},
);

law(
	'a partition has the sides that were written, in every spelling',
	async (t, {nodes, network, run}) => {
		const parted = (target: unknown) =>
			run({steps: [{fault: 'partition', target}], expect: LIMITS});
		for (let size = 1; size < nodes.length && network.cluster !== null; size += 1) {
			const [rest, side] = [nodes.slice(0, size), nodes.slice(size)];
			const meant = await parted([rest, side]);
			t.deepEqual((await parted([side])).sides, meant.sides, meant.lines);
			const isMixed = ({members}: {members: readonly number[]}) =>
				members.some(id => id <= size) && members.some(id => id > size);
			t.false(meant.summary.settled.some(isMixed), meant.lines);
		}
		const winners = [];
		for (const node of network.cluster === null ? [] : [nodes[0], nodes.at(-1)]) {
			const {settled} = (await parted(node)).summary;
			winners.push(settled.every(state => state.quorate === (state.node === node)));
		}
		t.notDeepEqual(winners, [true, true], `${network.name}: the node that is cut off always wins`);
	},
);

law('a partition parts the storage, or says that it does not', async (t, {nodes, run}) => {
	const after = (step: object) =>
		run({steps: [{...step, target: nodes[0]}, {wait: '5min'}], expect: {storage: 'usable'}});
	if ((await after({fault: 'firewall-drops'})).outcome === 'failed') {
		const some = await after({fault: 'partition'});
		t.true(some.outcome === 'failed' || some.claims[0]?.found.includes('did not cut'), some.lines);
		t.is((await after({fault: 'partition', networks: 'all'})).outcome, 'failed', some.lines);
	}
});

law(
	'a failure of the table can be named, and `each:` covers its kind',
	async (t, {failures, run}) => {
		for (const [kind, rows] of failures) {
			const briefly = (target: string) =>
				run({
					steps: [{fault: KINDS.get(kind)?.[0], target, for: '1ms'}],
					expectAfterRepair: {splitBrain: 'none'},
				});
			const shapes = groupBy(rows, ({id}) => id.split('/')[1]);
			for (const [{id}] of shapes.values()) {
				t.is((await briefly(id)).summary.status, 'completed', id);
			}
			if (kind !== 'server' && kind !== 'daemon') {
				const {runs} = await briefly(`each:${kind}`);
				t.deepEqual(
					rows.map(({id}) => id.replace(kind, 'chaos')).filter(id => !runs.includes(id)),
					[],
				);
			}
		}
	},
);

law(
	'a shipped scenario is red on a failure that blocks the whole proof',
	async (t, {design, run}) => {
		const survive = {component: 'restart', shared: 'restart', site: 'restart', provider: 'restart'};
		const strict = requiring(design, {accept: undefined, survive});
		for (const [kind, rows] of (await subjectOf(strict)).failures) {
			const scenario = KINDS.get(kind)?.[1];
			const blocks = rows.some(
				({status, runs, part}) =>
					status === 'violated' && runs.length > 0 && (kind !== 'server' || part === 'node'),
			);
			if (scenario !== undefined && blocks) {
				const {outcome, lines} = await run(scenario, strict);
				t.is(outcome, 'failed', lines);
			}
		}
	},
);

law('nothing is green on a cluster that does not form', async (t, {design, network, run}) => {
	const lossy = (lines: Sections[string]) =>
		lines &&
		Object.fromEntries(
			Object.entries(lines).map(([name, line]) => [name, {...line, loss: '100%'}]),
		);
	const dead = edited(design, ({cables, uplinks}) => ({
		cables: lossy(cables),
		uplinks: lossy(uplinks),
	}));
	const shipped = [
		'cold-start-one-node',
		'cold-start-one-missing',
		'multicast-blocked-cold-start',
		'steady-state',
		'node-crash',
	];
	const own = {steps: [{wait: 'formed'}], expect: {splitBrain: 'none'}};
	for (const body of network.cluster === null ? [own] : [...shipped, own]) {
		const {outcome, lines} = await run(body, dead);
		t.not(outcome, 'passed', lines);
	}
});

law(
	'a limit that nothing can meet is judged, or reported as unused',
	async (t, {design, result, run}) => {
		const told = ({findings, answers}: typeof result) => [
			findings.map(({id, state}) => id + state),
			answers,
		];
		const lines = ['loss: ratio < 0%', 'service-away: max < 0ms', 'storage-rtt: max < 0.001ms'];
		const limits = [{maxRtt: '0.01ms'}, ...lines.map(line => ({lines: [line]}))];
		for (const limit of result.verdict.startsWith('ready') ? limits : []) {
			const after = await prove(requiring(design, limit), {seed: 1});
			t.notDeepEqual(
				told(after.result),
				told(result),
				`${result.design.name}: ${JSON.stringify(limit)}`,
			);
		}
		const expect = {
			quorate: 'none',
			services: 'stopped',
			users: 'cut-off',
			storage: 'lost',
			reset: 'members',
			roundTripMax: '0.01ms',
		};
		const {claims} = await run({steps: [{wait: '1s'}], expect});
		t.deepEqual(
			claims.filter(({status}) => status === 'pass'),
			[],
		);
	},
);
