/** Tunnels that are bridged into an underlay, whose own packets therefore meet them again. */
import test from 'ava';
import {deviceId} from '../../../../src/core/ids.ts';
import {broadcastLoops, hearersOf, pathTo} from '../../../../src/model/network/queries/path.ts';
import {NOTHING_REMOVED} from '../../../../src/model/network/queries/removal.ts';
import {networkOf} from '../../../_support/networks.ts';
import {proveWithoutAdvice, withoutAdvice} from '../../../_support/without-advice.ts';

/** Servers on one switch, whose bridge has their NIC and these taps. */
const bridged = (nodes: number, taps: string, overlays: readonly string[]): string => `
schemaVersion: 2
name: entangled
servers:
  n1..${nodes}:
    interfaces:
      eth0: {}
      br0: {kind: bridge, ports: [eth0, ${taps}], address: 10.0.0.$n/24}
switches: {sw: {}}
cables:
  n1..${nodes}-lan: {ends: [n$n.eth0, sw]}
overlays: {${overlays.join(', ')}}
stack: {preset: corosync-3, corosync: {links: [{over: br0}]}}
`;

const vxlan = (nodes: number, number: number): string =>
	`z${number}: {kind: vxlan, vni: ${number}, port: 479${number}, device: tap${number}, underlay: br0, members: [n1..${nodes}]}`;

const LOOPS = {
	'a VXLAN of 16': bridged(16, 'tap1', [vxlan(16, 1)]),
	'a tinc mesh of 16': bridged(16, 'tap1', [
		'z: {kind: tinc, device: tap1, underlay: br0, members: [n1..16]}',
	]),
	'six VXLANs of 6': bridged(
		6,
		'tap1, tap2, tap3, tap4, tap5, tap6',
		[1, 2, 3, 4, 5, 6].map(number => vxlan(6, number)),
	),
};

for (const [name, design] of Object.entries(LOOPS)) {
	test(`the loop of ${name} in the bridge beneath is found, and blocks`, t => {
		const network = networkOf(design);
		t.true(broadcastLoops(network).length > 0);
		t.is(pathTo(network, {from: deviceId('n1'), address: '10.0.0.2'}), null);
		t.is(withoutAdvice(design).verdict, 'not-ready');
	});
}

test('the default suite comes to a verdict on a mesh in the bridge beneath', async t => {
	const {result} = await proveWithoutAdvice(bridged(3, 'tap1', [vxlan(3, 1)]));
	t.is(result.verdict, 'not-ready');
});

test('a tap in the bridge of its underlay is no loop between routed sites, whatever is asked first', t => {
	const design = `
schemaVersion: 2
name: sites
providers: {public: {preset: routed}}
servers:
  n1..4:
    interfaces:
      eth0: {}
      br0: {kind: bridge, ports: [eth0, tap0], address: 198.18.$n.2/24, gateway: 198.18.$n.1}
uplinks:
  n1..4-up: {from: n$n.eth0, to: public}
overlays:
  z: {kind: vxlan, vni: 1, device: tap0, underlay: br0, members: [n1..4]}
stack: {preset: corosync-3, corosync: {links: [{over: br0}]}}
`;
	const nodes = ['n1', 'n2', 'n3', 'n4'].map(deviceId);
	for (const order of [nodes, nodes.toReversed()]) {
		const network = networkOf(design);
		const asked = {removal: NOTHING_REMOVED, multicast: false};
		for (const device of order) {
			const heard = hearersOf(network, {device, port: 'br0'}, asked);
			t.is(nodes.filter(node => heard.has(`${node}.br0`)).length, 3, device);
		}
		t.deepEqual(broadcastLoops(network), []);
	}
});
