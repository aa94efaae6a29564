import test from 'ava';
import {deviceId} from '../../../src/core/ids.ts';
import {deviceSteps} from '../../../src/engines/docker/addressing.ts';
import {hasStrictArpInLab} from '../../../src/engines/docker/layer2/server-steps.ts';
import {expectedPaths} from '../../../src/engines/docker/self-check/expected-paths.ts';
import {spareAddress} from '../../../src/engines/docker/spare-addresses.ts';
import {userPaths} from '../../../src/engines/docker/workload/user-paths.ts';
import {deviceOf} from '../../../src/model/network/queries/lookup.ts';
import {userRoutes} from '../../../src/model/network/queries/user-routes.ts';
import {isInSubnet, subnetOf} from '../../../src/model/network/subnet.ts';
import {COMPANY_LAB} from '../../_support/company-lab.ts';
import {networkOf} from '../../_support/networks.ts';

const rented = (publicAddress: string, gateway: string, privateOfNode3 = 'private') =>
	networkOf(`schemaVersion: 2
name: rented
providers: {public: {preset: routed}, private: {preset: switched}, other: {preset: switched}}
servers:
  node1..3:
    interfaces:
      eth0: {address: ${publicAddress}, gateway: ${gateway}}
      eth1: {}
      vmbr1: {kind: bridge, ports: [eth1], address: 10.10.0.$n/24}
uplinks:
  node1..3-public: {from: node$n.eth0, to: public}
  node1..2-private: {from: node$n.eth1, to: private}
  node3-private: {from: node3.eth1, to: ${privateOfNode3}}
stack: {preset: proxmox-ve-8, corosync: {links: [{over: vmbr1}, {over: eth0}]}}
services:
  vm1..30: {server: node1..3, network: vmbr1, users: private}
`);

for (const [address, gateway] of [
	['198.18.$n.2/24', '198.18.$n.254'],
	['198.18.$n.2/32', '198.19.0.$n'],
	['100.64.$n.2/24', '100.64.$n.1'],
	['203.0.$n.2/24', '203.0.$n.1'],
] as const) {
	test(`the lab’s own addresses avoid servers at ${address} behind ${gateway}`, t => {
		const network = rented(address, gateway);
		const ports = network.devices.flatMap(device => device.ports);
		const taken = ports.flatMap(port => [
			...port.addresses.map(subnetOf),
			...(port.gateway === null ? [] : [`${port.gateway}/32`]),
		]);
		const spares = Array.from({length: 600}, (_, offset) => [
			spareAddress(network, 'users', offset),
			spareAddress(network, 'flows', offset),
		]).flat();
		t.is(new Set(spares).size, spares.length);
		t.deepEqual(
			spares.filter(spare => taken.some(subnet => isInSubnet(spare, subnet))),
			[],
		);
	});
}

test('guests that share a path share one probe, which answers for each of them', t => {
	const network = networkOf(COMPANY_LAB);
	const paths = userPaths(network);
	const answered = paths.flatMap(({guest, services}) =>
		services.map(service => `${service} on ${guest.device}`),
	);
	t.is(paths.length, 3 * 2, 'two guest networks on each of three nodes');
	t.is(answered.length, 3 * 80);
	t.deepEqual(
		answered.toSorted(),
		userRoutes(network)
			.map(({service, guest}) => `${service} on ${guest.device}`)
			.toSorted(),
	);
});

test('every pair of each corosync link and of the storage network is expected to work', t => {
	const {corosync, storage, users} = expectedPaths(networkOf(COMPANY_LAB));
	t.deepEqual([corosync.length, storage.length, users.length], [2 * 3, 3, 3 * 2]);
});

test('a path that the forecast lacks too is left to the verdict', t => {
	const {corosync, users} = expectedPaths(rented('203.0.$n.2/24', '203.0.$n.1', 'other'));
	t.deepEqual(
		corosync.map(({title, ends}) => `${title.at(-1)} ${ends[0].device} ${ends[1].device}`),
		['0 node1 node2', '1 node1 node2', '1 node1 node3', '1 node2 node3'],
	);
	t.deepEqual(
		users.map(({guest}) => guest.device),
		['node1', 'node2'],
	);
});

test('a bond in user space silences its own NICs, and leaves the server’s other ARP answers alone', t => {
	const network = networkOf(COMPANY_LAB);
	const server = deviceOf(network, deviceId('pve1'));
	t.false(hasStrictArpInLab(network, server));
	const silenced = (missing: Parameters<typeof deviceSteps>[2]) =>
		deviceSteps(network, server, missing)
			.filter(({words}) => words.slice(-2).join(' ') === 'arp off')
			.map(({words}) => words.at(-3));
	t.deepEqual(silenced(new Set(['bonding'])), ['eth0', 'eth1']);
	t.deepEqual(silenced(new Set()), []);
});
