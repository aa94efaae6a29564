/** Each fault does what its title says. The evidence is what the daemons recorded, and not what the fault says of itself. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {plansFor} from '../../src/app/prove/prove.ts';
import {simulated} from '../../src/app/prove/fill-in.ts';
import type {HistoryEvent} from '../../src/engines/interface/history.types.ts';
import {aroundPhase} from '../../src/engines/interface/timeline.ts';
import {memberIds} from '../../src/model/network/queries/lookup.ts';
import {CEPH_CLUSTER, chaosTest} from '../_support/chaos.ts';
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
	...['stack: core', 'mlag: core', 'stack: core, keepalive: true', 'mlag: core, keepalive: true'].flatMap(union =>
		['802.3ad, lacpRate: fast', 'balance-xor', 'active-backup'].map(mode => bonded(union, mode)),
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
	const plans = plansFor(network, {scenarios: undefined, every: false, seed: 1, seeds: undefined})
		.filter(({scenario, refusal}) => names.includes(scenario) && refusal === null);
	const runs = await simulated({network, plans, signal: undefined, onProgress: () => undefined}, {seed: 1, scenarios: [], unseeded: undefined, what: 'a law'});
	return runs.map(({events}) => underFaults(events));
}

function lastMemberships(events: Events): readonly string[] {
	const last = new Map(events.flatMap(event => (event.kind === 'membership' ? [[event.node, event.members.join('+')]] : [])));
	return [...new Set(last.values())].sort();
}

const lostLinks = (events: Events) =>
	events.flatMap(event => (event.kind === 'knet-link' && event.state === 'down' ? event : []));

test('a partition into halves leaves two halves, or a proof skips it', async t => {
	for (const design of FOUR_NODES) {
		const named = await chaosTest(design, 'halves-apart');
		for (const events of [underFaults(named.events), ...(await runOfProof(design, ['halves-apart']))]) {
			t.deepEqual(lastMemberships(events), ['1+2', '3+4'], design);
		}
	}
});

test('a switch restarts with its stack, and with no other switch', async t => {
	for (const [union, off] of [['stack: core', ['core1', 'core2']], ['mlag: core', ['core1']]] as const) {
		const {events} = await chaosTest(bonded(union, '802.3ad'), 'switch-restarts');
		t.deepEqual<unknown, unknown>(events.flatMap(event => (event.kind === 'device' && event.state === 'killed' ? event.device : [])), off);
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
				new Set(lostLinks(underFaults(events)).map(({node, link}) => `${node} ${link}`)),
				new Set(memberIds(network).map(node => `${node} ${linkNumber}`)),
			);
		}
	}
});

test('a proof cuts a storage cable one way, as `storage-cable` only if corosync does not notice', async t => {
	const dedicated = CEPH_CLUSTER.replace('{over: eth1}]', '{over: eth2}]');
	t.deepEqual((await runOfProof(dedicated, ['storage-cable-one-way'])).map(lostLinks), [[]]);
	t.deepEqual(await runOfProof(CEPH_CLUSTER, ['storage-cable-one-way']), []);
	const ofRings = await runOfProof(CEPH_CLUSTER, ['ring-cable-one-way']);
	t.deepEqual(ofRings.map(events => lostLinks(events)[0]?.link), [0, 1]);
});

function lastQuorate(events: Events): readonly string[] {
	const last = new Map(events.flatMap(event => (event.kind === 'quorum' ? [[event.node, event.quorate]] : [])));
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
		t.true(runs.some(events => lastQuorate(events).join() === winners), design);
	}
});

test('the side that won a partition is the one that loses the QDevice', async t => {
	for (const design of WITH_QDEVICE) {
		const events = underFaults((await chaosTest(design, 'arbiter-changes-sides')).events);
		const winners = lastQuorate(events.slice(0, events.findLastIndex(({kind}) => kind === 'fault')));
		t.not(winners.length, 0, design);
		t.false(lastQuorate(events).some(node => winners.includes(node)), design);
	}
});

test('a target that finds nothing leaves a test without an answer, unless it is `all:`', async t => {
	const run = (step: object) => chaosTest(withQdevice(2), {steps: [step], expect: {splitBrain: 'none'}});
	for (const [step, missing] of [
		[{fault: 'cable-cut', target: ['cable:lan1', 'ring:1']}, 'ring:1'],
		[{fault: 'cable-cut', target: ['storage-cable', 'cable:lan1']}, 'storage-cable'],
		[{fault: 'cable-cut', target: ['cable:lan1', 'any-one-uplink']}, 'any-one-uplink'],
		[{fault: 'node-kill', target: ['n1', 'address-holder']}, 'address-holder'],
		[{fault: 'partition', target: [['n1', 'minority'], 'n2']}, 'minority'],
		[{ramp: 'impairment', target: ['ring:0', 'ring:1'], parameter: 'loss', values: ['1%', '2%']}, 'ring:1'],
		[{restartCorosync: ['n1', 'arbiter']}, 'witness'],
		[{stopCluster: 'witness'}, 'witness'],
	] as const) {
		const {outcome, reason} = await run(step);
		t.is(outcome, 'could-not-tell', missing);
		t.true(reason?.includes(missing), missing);
	}
	t.like(await run({fault: 'cable-cut', target: ['cable:lan1', 'all:uplink']}), {outcome: 'passed'});
	t.like(await run({fault: 'cable-cut', target: 'ring:1'}), {outcome: 'skipped'});
});
