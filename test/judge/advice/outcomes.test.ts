/** What each change of the catalogue is there for: the check that it turns, on a design that fails it. */
import {basename} from 'node:path';
import test from 'ava';
import {overlayKindOf, OVERLAYS, reconnectMsMax} from '../../../src/model/overlays/index.ts';
import {changeDesign, type ChangedDesign} from '../../../src/app/design/changed-design.ts';
import {simulateCase} from '../../../src/judge/explore/cases/simulate.ts';
import {effectsOfSteps} from '../../../src/engines/scenario/step-effects.ts';
import type {Network} from '../../../src/model/network/network.types.ts';
import {judge} from '../../../src/judge/scoring/judge.ts';
import {createSimulator} from '../../../src/engines/simulator/simulator.ts';
import {greMeshText} from '../../_support/gre-mesh.ts';
import {networkOf, shippedText} from '../../_support/networks.ts';
import {tunnelledDesign} from '../../_support/tunnelled-design.ts';
import {CASES} from './_support/cases.ts';
import {readFileSync} from 'node:fs';
import {failuresOf} from '../../../src/outcome/catalogue/failures.ts';
import {listRepairFiles} from './_support/repair-files.ts';
import {crowdedDesign} from '../../_support/crowded-design.ts';

type Turn = {
	/** The change, with what it is about. */
	readonly id: string;
	readonly check: string;
	/** A design on which the check fails for want of the change. */
	readonly text: string;
};

const fixture = (name: string): string =>
	readFileSync(`test/fixtures/designs/${name}.yaml`, 'utf8');

/** A switch that looks into multicast, and nobody who asks who listens. */
const SNOOPED = fixture('lan-three-node-udp').replace(
	'igmpSnooping: false',
	'kind: openvswitch, igmpSnooping: true',
);

// Without its guests, whose only switch would remain a single point of failure.
const STATIC_MESH = readFileSync('topology/gallery/routed-mesh-ceph.yaml', 'utf8')
	.replace(/protocol: \w+/, 'protocol: static')
	.replaceAll(/ +hello.*\n/g, '')
	.replace(/^services:\n( .*\n)+/m, '');

const FLAT = readFileSync('topology/gallery/drbd-pair.yaml', 'utf8').replaceAll(
	/, vlans: .*?\}/g,
	'',
);

const TURNS: readonly Turn[] = [
	{id: 'more-workers', check: 'ha-workers-suffice', text: crowdedDesign(8, 150)},
	{id: 'own-vlans', check: 'subnets-kept-apart', text: FLAT},
	{id: 'igmp-querier', check: 'multicast-where-needed', text: SNOOPED},
	{id: 'client-to-client:vpn', check: 'cluster-forms', text: shippedText('openvpn-three-node')},
	{id: 'mesh:vpn', check: 'cluster-forms', text: shippedText('openvpn-three-node')},
	{
		id: 'tinc-ping:admin',
		check: 'token-vs-tunnel-restart',
		text: shippedText('tinc-ovs-hyperconverged'),
	},
	{
		id: 'fitting-mtu',
		check: 'ring-mtu',
		text: shippedText('tinc-ovs-hyperconverged').replace('proxmox-ve-6', 'proxmox-ve-8'),
	},
	{id: 'tunnel-bfd', check: 'switching-vs-token', text: greMeshText()},
	{
		id: 'longer-token',
		check: 'network-before-cluster',
		text: shippedText('campus-san'),
	},
	{
		id: 'without-two-node',
		check: 'split-brain-never',
		text: fixture('lan-two-node-knet'),
	},
	{
		id: 'lacp-fast',
		check: 'switching-vs-token',
		text: shippedText('campus-san'),
	},
	{
		id: 'unicast-transport',
		check: 'cluster-forms',
		text: shippedText('openvpn-two-node-public-ring'),
	},
	{
		id: 'ring-beside-tunnels',
		check: 'token-vs-tunnel-restart',
		text: shippedText('tinc-three-node'),
	},
	{
		id: 'second-ring-link:own-switch',
		check: 'redundant-ring-links',
		text: shippedText('nonprofit-two-plus-one'),
	},
	{
		id: 'private-network',
		check: 'redundant-ring-links',
		text: shippedText('tinc-three-node'),
	},
	{
		id: 'storage-network',
		check: 'ring-and-storage',
		text: shippedText('nonprofit-two-plus-one'),
	},
	{
		id: 'witness',
		check: 'storage-split-brain-never',
		text: shippedText('dedibox-gluster'),
	},
	{
		id: 'encryption:storage',
		check: 'ring-on-public-network',
		text: readFileSync('test/fixtures/reality/flawed/a51-bare-vxlan.yaml', 'utf8'),
	},
	{id: 'routing-protocol', check: 'single-points-of-failure', text: STATIC_MESH},
	{id: 'witness', check: 'even-votes', text: shippedText('openvpn-two-node')},
	{
		id: 'witness',
		check: 'arbiter-independence',
		text: shippedText('reference-two-node-qdevice').replace(
			'site: main\n    nodeid: 2',
			'site: office\n    nodeid: 2',
		),
	},
];

function carriedOut(text: string, id: string): ChangedDesign {
	const changed = changeDesign({text, network: networkOf(text), file: 'design.yaml'}, [id]);
	if (changed === null) {
		throw new Error(`${id} is not proposed.`);
	}
	return changed;
}

const statusOf = (network: Network, check: string): string | undefined =>
	judge({network, runs: []}).checks.find(({id}) => id === check)?.status;

for (const {id, check, text} of TURNS) {
	test(`${id} turns ${check}`, t => {
		t.is(statusOf(networkOf(text), check), 'fail');
		const {network, proposals} = carriedOut(text, id);
		t.not(statusOf(network, check), 'fail');
		t.regex(proposals[0]?.costs ?? '', /\S/);
	});
}

test('smaller-coefficient brings many nodes’ token under the watchdog', t => {
	const names = Array.from({length: 40}, (_, index) => `n${index + 1}`);
	const text = [
		'schemaVersion: 1',
		'name: many',
		'title: Forty members',
		'servers:',
		...names.map(
			(name, index) => `  ${name}: {interfaces: {eth0: {address: 10.0.0.${index + 1}/24}}}`,
		),
		'switches: {sw: {}}',
		'cables:',
		...names.map(name => `  c-${name}: {ends: [${name}.eth0, sw]}`),
		'stack:',
		'  preset: corosync-3',
		'  haFencing: true',
		'  corosync: {links: [{over: eth0}]}',
		'',
	].join('\n');
	// (3000 + 38 × 650) × 2.2 = 60.9 s with the old coefficient, (3000 + 38 × 125) × 2.2 = 17.1 s with the new one.
	t.is(statusOf(networkOf(text), 'token-vs-watchdog'), 'fail');
	t.is(statusOf(carriedOut(text, 'smaller-coefficient').network, 'token-vs-watchdog'), 'pass');
});

/** Pairs of the ring that hear each other's multicast when all of it has run for longer than groups are remembered. */
async function heardAtLast(network: Network): Promise<number> {
	const sim = createSimulator({network, seed: 1, onProgress: () => undefined});
	await sim.up();
	await sim.startCluster(network.cluster?.members.map(({device}) => device) ?? []);
	await sim.pass(300_000);
	const result = await sim.probe({kind: 'multicast', path: 'ring:0'});
	return result.kind === 'multicast' ? result.pairs.filter(({heard}) => heard).length : NaN;
}

test('igmp-querier keeps the members of a ring heard whom Open vSwitch would forget', async t => {
	const text = SNOOPED;
	t.is(await heardAtLast(networkOf(text)), 0);
	// Three members: each hears two others.
	t.is(await heardAtLast(carriedOut(text, 'igmp-querier').network), 3 * 2);
});

test('igmp-querier is not proposed where somebody asks already, and is for any switch that snoops', t => {
	const asked = SNOOPED.replace('igmpSnooping: true', 'igmpSnooping: true, igmpQuerier: true');
	t.not(statusOf(networkOf(asked), 'multicast-where-needed'), 'fail');
	t.is(
		changeDesign({text: asked, network: networkOf(asked), file: 'design.yaml'}, ['igmp-querier']),
		null,
	);
	// A bought switch forgets listeners, whatever stands for it in the lab.
	const bought = SNOOPED.replace('kind: openvswitch, ', '');
	t.is(statusOf(networkOf(bought), 'multicast-where-needed'), 'fail');
});

test('tunnel-keepalive brings the members together sooner after the tunnels’ server has restarted', async t => {
	const text = shippedText('openvpn-three-node-client-to-client');
	const restoredMs = async (network: Network): Promise<number> => {
		const element = failuresOf(network).find(({id}) => id === 'overlay-server:vpn');
		const effects = effectsOfSteps(network, element?.steps ?? []);
		const finding = await simulateCase(network, {failures: [effects], seed: 1});
		return finding.restoredMs ?? Infinity;
	};
	const before = await restoredMs(networkOf(text));
	const after = await restoredMs(carriedOut(text, 'tunnel-keepalive:vpn').network);
	t.true(after < before / 2, `${after} ms instead of ${before} ms`);
});

test('tunnel-keepalive replaces a keepalive that OpenVPN refuses', t => {
	const text = tunnelledDesign({
		kind: 'openvpn',
		overlay: ', keepalive: {interval: 2s, timeout: 3s}',
	});
	const {network} = carriedOut(text, 'tunnel-keepalive:vpn');
	t.is(statusOf(networkOf(text), 'features-supported'), 'fail');
	t.is(statusOf(network, 'features-supported'), 'not-applicable');
});

test('tunnel-retry brings a tunnel back sooner after a long outage', t => {
	const text = shippedText('openvpn-three-node-client-to-client');
	const times = (network: Network) =>
		network.overlays.map(overlay => reconnectMsMax(network, overlay));
	t.deepEqual(times(networkOf(text)), [30_000 + 300_000]);
	// What remains is the keepalive's timeout.
	t.deepEqual(times(carriedOut(text, 'tunnel-retry:vpn').network), [120_000]);
});

test('every change of the catalogue has its outcome here', t => {
	const tested = [
		...[...TURNS.map(({id}) => id), ...CASES.map(([, , id]) => id)].map(id => id.split(':')[0]),
		'smaller-coefficient',
		'tunnel-keepalive',
		'tunnel-retry',
		// This one has its own in changes.test.ts, and the next four in causes.test.ts.
		'knet-transport',
		'move-link',
		'rejoin-network',
		'shared-vlan',
		'spread-voters',
		// These four have theirs in under-load.test.ts.
		'link-priority',
		'priority-queue',
		'traffic-limit',
		'traffic-network',
		// This one has its outcomes in misconfigurations.test.ts.
		'correct-slip',
		// This one has its outcome in next-steps.test.ts.
		'strict-arp',
		// This one has its outcome in checks/spanning-tree-root.test.ts.
		'root-priority',
		// These two have theirs in model/network/rented.test.ts and checks/vendor-rules.test.ts.
		'failover-address',
		'stretch-sites',
		// These three have theirs in remedies.test.ts.
		'faster-jobs',
		'move-cables',
		'track-uplink',
		// These four have theirs in orderable.test.ts.
		'second-controller',
		'second-firewall',
		'second-path',
		'zoning',
		// This one has its outcome in witness.test.ts, and the next one in cheapest.test.ts.
		'own-machine',
		'spread-replicas',
		// These two have theirs in meet-two-ms.test.ts.
		'rent-nearby',
		'ring-over-tunnel',
		// This one has its outcome in no-harm.test.ts.
		'faster-network',
		// This one has its outcomes in purchases/memory.test.ts.
		'place-guests',
		// These six have theirs in way-out.test.ts.
		'far-nodes',
		'mirror-array',
		'node-ids',
		'routed-mesh',
		'storage-array',
		'storage-kind',
	];
	const ofTunnels = OVERLAYS.flatMap(kind => overlayKindOf(kind).betterSettings ?? []);
	const kinds = listRepairFiles().map(path => basename(path, '.ts'));
	const all = [...kinds.filter(id => id !== 'tunnel-settings'), ...ofTunnels.map(({id}) => id)];
	t.deepEqual(all.sort(), [...new Set(tested)].sort());
});
