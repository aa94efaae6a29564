/** A loop from a switch with RSTP through one other bridge, in the forecast and in the simulator. */
import test from 'ava';
import {createSimulator} from '../../../src/engines/simulator/simulator.ts';
import {broadcastLoops} from '../../../src/model/network/queries/path.ts';
import {networkOf} from '../../_support/networks.ts';

const HEAD = 'schemaVersion: 2\nname: loop\nstack: {preset: none}';

const throughServer = (settings: string) => `${HEAD}
servers:
  n1: {interfaces: {eth1: {}, eth2: {}, br0: {kind: bridge, ports: [eth1, eth2], address: 10.0.0.1/24, ${settings}}}}
switches: {core: {spanningTree: rstp}}
cables: {a: {ends: [n1.eth1, core]}, b: {ends: [n1.eth2, core]}}
`;

const throughSwitch = (settings: string) => `${HEAD}
servers: {n1: {interfaces: {eth0: {address: 10.0.0.1/24}}}}
switches: {core: {spanningTree: rstp}, edge: {${settings}}}
cables: {a: {ends: [edge, core]}, b: {ends: [edge, core]}, c: {ends: [n1.eth0, core]}}
`;

for (const [designOf, settings, loops] of [
	[throughServer, 'implementation: openvswitch', true],
	[throughServer, 'implementation: openvswitch, spanningTree: rstp', false],
	[throughServer, 'implementation: linux-bridge', false],
	[throughSwitch, 'kind: openvswitch', true],
	[throughSwitch, 'kind: unmanaged', false],
	[throughSwitch, 'igmpSnooping: true', false],
] as const) {
	test(`a loop through a bridge with ${settings} is ${loops ? 'never ' : ''}blocked`, async t => {
		const network = networkOf(designOf(settings));
		t.is(broadcastLoops(network).length > 0, loops);
		const simulator = createSimulator({network, seed: 1, onProgress: () => undefined});
		await simulator.up();
		await simulator.pass(60_000);
		t.is(simulator.world.router.loops().length > 0, loops);
	});
}
