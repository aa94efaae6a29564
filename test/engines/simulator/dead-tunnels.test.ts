/** Without BFD, the ports of a dead tunnel keep forwarding. They close no loop with the spare tunnel, since no frame gets through. */
import test from 'ava';
import {cableId, deviceId} from '../../../src/core/ids.ts';
import type {Effect} from '../../../src/engines/interface/effect.types.ts';
import {greMeshText} from '../../_support/gre-mesh.ts';
import {allSee, formed, simulate} from './_support/lan.ts';

const cable = cableId('c13');
const CUT: Effect = {kind: 'cut', cable, direction: 'both', mode: 'silent'};

const FAULTS: Record<string, Effect> = {
	'a silent cut': CUT,
	'a pulled cable': {...CUT, mode: 'no-carrier'},
	'the loss of all packets': {kind: 'impair', cable, direction: 'both', settings: {lossRatio: 1}},
};

for (const [name, fault] of Object.entries(FAULTS)) {
	test(`the cluster re-forms over the spare tunnel after ${name} beneath another`, async t => {
		for (const spanningTree of ['rstp', 'stp'] as const) {
			const {sim, nodes} = await formed(greMeshText({spanningTree}));
			await sim.apply('fault', [fault]);
			await sim.pass(90_000);
			t.true(allSee(sim.history(), nodes, 3), spanningTree);
		}
	});
}

test('two nodes keep each other when the third loses both tunnels', async t => {
	const {sim} = await formed(greMeshText());
	await sim.apply('fault', [CUT, {...CUT, cable: cableId('c23')}]);
	await sim.pass(30_000);
	t.true(allSee(sim.history(), ['n1', 'n2'].map(deviceId), 2));
});

test('without a spanning tree, the loop returns with the tunnel', async t => {
	for (const [name, fault] of Object.entries(FAULTS)) {
		const {sim, nodes} = simulate(greMeshText({spanningTree: 'none'}));
		await sim.up();
		await sim.apply('fault', [fault]);
		await sim.startCluster(nodes);
		await sim.pass(30_000);
		t.true(allSee(sim.history(), nodes, 3), name);
		await sim.heal('fault');
		await sim.pass(30_000);
		t.true(allSee(sim.history(), nodes, 1), name);
	}
});

test('a tunnel that is bridged into its own underlay closes a loop', async t => {
	const {sim, nodes} = simulate(`
schemaVersion: 2
name: self
servers:
  n1..3:
    interfaces:
      eth0: {}
      br0: {kind: bridge, ports: [eth0, vx0], address: 10.1.0.$n/24}
switches: {sw: {}}
cables:
  n1..3-sw: {ends: [n$n.eth0, sw]}
overlays:
  vpn: {kind: vxlan, vni: 42, members: [n1, n2, n3], underlay: br0, device: vx0}
stack: {preset: corosync-3, corosync: {links: [{over: br0}]}}
`);
	await sim.up();
	await sim.startCluster(nodes);
	await sim.pass(30_000);
	t.true(allSee(sim.history(), nodes, 1));
});
