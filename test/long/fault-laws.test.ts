/** Each fault does what its title says. The evidence is what the daemons recorded, and not what the fault says of itself. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {plansFor} from '../../src/app/prove/prove.ts';
import {simulateAsOneStep} from '../../src/app/prove/fill-in.ts';
import type {HistoryEvent} from '../../src/engines/interface/history.types.ts';
import {aroundPhase} from '../../src/engines/interface/timeline.ts';
import {parseScenario} from '../../src/engines/scenario/load-scenario.ts';
import {planRuns} from '../../src/engines/scenario/plan.ts';
import {memberIds} from '../../src/model/network/queries/lookup.ts';
import {CEPH_CLUSTER, chaosTest, scenarioText} from '../_support/chaos.ts';
import {networkOf} from '../_support/networks.ts';
import {smallCluster, TWO_RACKS, withQdevice} from '../_support/small-clusters.ts';

const bonded = (union: string, mode: string): string => `schemaVersion: 2
name: bonded
servers:
  n1..4:
    interfaces: {a: {}, b: {}, bond0: {kind: bond, ports: [a, b], mode: ${mode}, address: 10.0.0.$n/24}}
switches: {core1..2: {${union}}}
cables:
  n1..4-a: {ends: [n$n.a, core1]}
  n1..4-b: {ends: [n$n.b, core2]}
  peer1..2: {ends: [core1, core2], lag: peer}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: bond0}]}}
`;

const FOUR_NODES = [
	smallCluster({nodes: 4}),
	TWO_RACKS,
	bonded('', 'active-backup'),
	...[
		'stack: core',
		'mlag: core',
		'stack: core, keepalive: true',
		'mlag: core, keepalive: true',
	].flatMap(union =>
		['802.3ad, lacpRate: fast', '802.3ad', 'balance-xor', 'active-backup'].map(mode =>
			bonded(union, mode),
		),
	),
];

const WITH_QDEVICE = [
	withQdevice(2),
	withQdevice(2, 'tie_breaker: highest'),
	withQdevice(3, 'algorithm: lms'),
	withQdevice(4),
	withQdevice(4, 'tie_breaker: 3'),
];

type Events = readonly HistoryEvent[];

const underFaults = (events: Events): Events => aroundPhase(events, 'faults').during;

/** The histories of those runs of a whole proof that belong to these scenarios. */
async function runOfProof(design: string, names: readonly string[]): Promise<readonly Events[]> {
	const network = networkOf(design);
	const plans = plansFor(network, {
		scenarios: undefined,
		every: false,
		seed: 1,
		seeds: undefined,
	}).filter(({scenario, refusal}) => names.includes(scenario) && refusal === null);
	const runs = await simulateAsOneStep(
		{network, plans, signal: undefined, onProgress: () => undefined},
		{seed: 1, scenarios: [], unseeded: undefined, what: 'a law'},
	);
	return runs.map(({events}) => underFaults(events));
}

function lastMemberships(events: Events): readonly string[] {
	const last = new Map(
		events.flatMap(event =>
			event.kind === 'membership' ? [[event.node, event.members.join('+')]] : [],
		),
	);
	return [...new Set(last.values())].sort();
}

const lostLinks = (events: Events) =>
	events.flatMap(event => (event.kind === 'knet-link' && event.state === 'down' ? event : []));

test('a partition into halves leaves two halves, or a proof skips it', async t => {
	for (const design of FOUR_NODES) {
		const named = await chaosTest(design, 'halves-apart');
		for (const events of [
			underFaults(named.events),
			...(await runOfProof(design, ['halves-apart'])),
		]) {
			t.deepEqual(lastMemberships(events), ['1+2', '3+4'], design);
		}
	}
});

test('a switch restarts with its stack, and with no other switch', async t => {
	for (const [union, off] of [
		['stack: core', ['core1', 'core2']],
		['mlag: core', ['core1']],
	] as const) {
		const {events} = await chaosTest(bonded(union, '802.3ad'), 'switch-restarts');
		t.deepEqual<unknown, unknown>(
			events.flatMap(event =>
				event.kind === 'device' && event.state === 'killed' ? event.device : [],
			),
			off,
		);
	}
});

test('a cut of `ring:N` takes that link from every node, and no other link', async t => {
	const mesh = readFileSync('test/fixtures/designs/routed-mesh.yaml', 'utf8');
	for (const design of [mesh, CEPH_CLUSTER, bonded('mlag: core', '802.3ad')]) {
		const network = networkOf(design);
		for (const {linkNumber} of network.cluster?.rings ?? []) {
			const steps = [{fault: 'cable-cut', target: `ring:${linkNumber}`, for: '20s'}];
			const {events} = await chaosTest(design, {steps, expect: {splitBrain: 'none'}});
			t.deepEqual(
				[
					...new Set(lostLinks(underFaults(events)).map(({node, link}) => `${node} ${link}`)),
				].sort(),
				memberIds(network).map(node => `${node} ${linkNumber}`),
			);
		}
	}
});

test('a proof cuts a storage cable one way, as `storage-cable` only if corosync does not notice', async t => {
	const dedicated = CEPH_CLUSTER.replace('{over: eth1}]', '{over: eth2}]');
	t.deepEqual((await runOfProof(dedicated, ['storage-cable-one-way'])).map(lostLinks), [[]]);
	t.deepEqual(await runOfProof(CEPH_CLUSTER, ['storage-cable-one-way']), []);
	const ofRings = await runOfProof(CEPH_CLUSTER, ['ring-cable-one-way']);
	t.deepEqual(
		ofRings.map(events => lostLinks(events)[0]?.link),
		[0, 1],
	);
});

function lastQuorate(events: Events): readonly string[] {
	const last = new Map(
		events.flatMap(event => (event.kind === 'quorum' ? [[event.node, event.quorate]] : [])),
	);
	return [...last].flatMap(([node, quorate]) => (quorate ? node : [])).sort();
}

test('a proof lets the QDevice choose, so that its tie breaker decides', async t => {
	for (const [design, winners] of [
		[withQdevice(2), 'n1'],
		[withQdevice(2, 'tie_breaker: highest'), 'n2'],
		[withQdevice(4), 'n1,n2'],
		[withQdevice(4, 'tie_breaker: highest'), 'n3,n4'],
	] as const) {
		const runs = await runOfProof(design, ['servers-apart', 'halves-apart']);
		t.true(
			runs.some(events => lastQuorate(events).join() === winners),
			design,
		);
	}
});

test('the side that won a partition is the one that loses the QDevice', async t => {
	for (const design of WITH_QDEVICE) {
		const events = underFaults((await chaosTest(design, 'arbiter-changes-sides')).events);
		const winners = lastQuorate(
			events.slice(
				0,
				events.findLastIndex(({kind}) => kind === 'fault'),
			),
		);
		t.not(winners.length, 0, design);
		t.false(
			lastQuorate(events).some(node => winners.includes(node)),
			design,
		);
	}
});

test('a target that finds nothing leaves a test without an answer, unless it is `all:`', async t => {
	const run = (step: object) =>
		chaosTest(withQdevice(2), {steps: [step], expect: {splitBrain: 'none'}});
	for (const [step, missing] of [
		[{fault: 'cable-cut', target: ['cable:lan1', 'ring:1']}, 'ring:1'],
		[{fault: 'cable-cut', target: ['storage-cable', 'cable:lan1']}, 'storage-cable'],
		[{fault: 'cable-cut', target: ['cable:lan1', 'any-one-uplink']}, 'any-one-uplink'],
		[{fault: 'node-kill', target: ['n1', 'address-holder']}, 'address-holder'],
		[{fault: 'partition', target: [['n1', 'minority'], 'n2']}, 'minority'],
		[
			{ramp: 'impairment', target: ['ring:0', 'ring:1'], parameter: 'loss', values: ['1%', '2%']},
			'ring:1',
		],
		[{restartCorosync: ['n1', 'arbiter']}, 'witness'],
		[{stopCluster: 'witness'}, 'witness'],
	] as const) {
		const {outcome, reason} = await run(step);
		t.is(outcome, 'could-not-tell', missing);
		t.true(reason?.includes(missing), missing);
	}
	t.like(await run({fault: 'cable-cut', target: ['cable:lan1', 'all:uplink']}), {
		outcome: 'passed',
	});
	t.like(await run({fault: 'cable-cut', target: 'ring:1'}), {outcome: 'could-not-tell'});
});

/** An HA guest on each node, and `web` outside HA. */
const WITH_GUESTS = CEPH_CLUSTER.replace(
	'  vm1..20',
	'  web: {server: node1, storage: ceph}\n  vm1..5',
);

const withGuests = (steps: readonly object[], expect: object = {splitBrain: 'none'}) =>
	chaosTest(WITH_GUESTS, {steps: [...steps, {wait: '50s'}], expect});

const STOP = {fault: 'guests-stop', target: 'node1', guests: ['vm1']};
const MIGRATE = {fault: 'guests-migrate', target: 'node1', to: {node2: ['web']}};
const EVACUATE = {fault: 'node-maintenance', target: 'node1'};
const DISARM = {fault: 'ha-disarm', target: 'members'};

test('faults of guests, Ceph and the configuration leave a trace that a run without them lacks', async t => {
	const longOutage = [{fault: 'node-kill', target: 'node1'}, {wait: '10min'}];
	const hasTrace = async (steps: readonly object[], trace: object): Promise<boolean> =>
		underFaults((await withGuests(steps)).events).some(event =>
			Object.entries(trace).every(([key, value]) => Reflect.get(event, key) === value),
		);
	for (const [step, trace] of [
		[STOP, {of: 'service:vm1', held: false}],
		[EVACUATE, {of: 'service:vm1', held: true}],
		[DISARM, {of: 'ha-lock:node1', held: false}],
		[
			{fault: 'daemon-kill', daemon: 'ceph-mon', target: 'node1..3'},
			{store: 'ceph', state: 'blocked'},
		],
		[
			{fault: 'daemon-freeze', daemon: 'ceph-mon', target: 'node1..3'},
			{store: 'ceph', state: 'blocked'},
		],
		[{editConfig: {removeNodes: 'node:node5'}}, {kind: 'membership', node: 'node1'}],
		[{restartCorosync: 'node2'}, {node: 'node2', daemon: 'corosync', state: 'started'}],
	] as const) {
		t.deepEqual(
			[await hasTrace([step], trace), await hasTrace([], trace)],
			[true, false],
			JSON.stringify(step),
		);
	}
	const rebuild = {topic: 'ceph-rebuild'};
	t.true(await hasTrace(longOutage, rebuild));
	t.false(await hasTrace([{fault: 'ceph-noout', target: 'node1'}, ...longOutage], rebuild));
	const cut = {fault: 'cable-cut', target: 'cable:ring1'};
	t.false(await hasTrace([cut], {kind: 'membership'}));
	t.true(
		await hasTrace([{editConfig: {links: {1: 'none'}}}, {wait: '5s'}, cut], {kind: 'membership'}),
	);
	t.like(await withGuests([MIGRATE], {services: {web: 'node2'}}), {outcome: 'passed'});
});

test('no test passes on a step that the cluster did not carry out', async t => {
	const noQuorum = [{fault: 'node-kill', target: 'node3..5'}, {wait: '15s'}];
	const noPath = [{fault: 'node-kill', target: 'node2'}, MIGRATE];
	for (const steps of [
		noPath,
		[{...MIGRATE, to: {node1: ['web']}}],
		[DISARM, {wait: '40s'}, EVACUATE],
		...[STOP, EVACUATE, DISARM].map(order => [...noQuorum, order]),
		[{editConfig: {links: {5: 'none'}}}],
		[{editConfig: {qdevice: 'none'}}],
	]) {
		t.is((await withGuests(steps)).outcome, 'could-not-tell', JSON.stringify(steps));
	}
	for (const order of [STOP, MIGRATE, EVACUATE, DISARM]) {
		t.like(await withGuests([order]), {outcome: 'passed', faults: [{touchedNothing: false}]});
	}
	const meant = await withGuests(noPath, {services: {web: 'node1'}});
	t.is(meant.outcome, 'passed');
	t.regex(meant.lines, /was not carried out\. There was no path to migrate web/);
	t.is((await withGuests(noPath, {services: {vm3: 'node3'}})).outcome, 'could-not-tell');
	const sameMtu = {fault: 'interface-mtu', target: 'node1', interface: 'eth1', mtu: 1500};
	t.like(await withGuests([sameMtu]), {faults: [{touchedNothing: true}]});
});

// Only the live lab runs containers. `live/compose.test.ts` shows that these effects stop them.
test('a fault of containers is aimed at exactly those that its title names', t => {
	const network = networkOf(smallCluster({nodes: 2}));
	for (const action of ['kill', 'freeze']) {
		for (const [target, names] of [
			['container:web@n2', ['web@n2']],
			['container:web', ['web@n1', 'web@n2']],
			['all:container', ['web@n1', 'web@n2', 'db@n1']],
		] as const) {
			const text = scenarioText(
				`compose: {place: {web: [n1, n2], db: n1}}\nsteps: [{fault: container-${action}, target: '${target}'}]`,
			);
			const [fault] = planRuns([parseScenario(text)], {network, seed: 1})
				.flatMap(({steps}) => steps)
				.flatMap(step => (step.kind === 'fault' ? step.fault : []));
			const hit = fault?.effects.map(
				effect => effect.kind === 'container' && `${effect.action} ${effect.name}@${effect.device}`,
			);
			t.deepEqual(
				hit,
				names.map(name => `${action} ${name}`),
			);
			t.true(fault?.title.endsWith(names.join(', ')));
		}
	}
});
