import test from 'ava';
import {createPrng, type Prng} from '../../../../src/core/prng.ts';
import type {Network} from '../../../../src/model/network/network.types.ts';
import {multicastHearers, ringPath} from '../../../../src/model/network/queries/reach.ts';
import {removal, tunnelName, type Removal} from '../../../../src/model/network/queries/removal.ts';
import {strangersAmong, type Strangers} from '../../../../src/model/network/queries/strangers.ts';
import {randomNetwork} from '../../../judge/explore/_support/random-design.ts';
import {networkOf, shippedNetwork} from '../../../_support/networks.ts';

/** The long way: every pair is asked on every ring, whatever was removed. */
function askedOneByOne(network: Network, removed: Removal): Strangers {
	const {members = [], rings = [], transport} = network.cluster ?? {};
	const alive = members.map(({device}) => device).filter(id => !removed.devices.has(id));
	const talks = (a: string, b: string): boolean =>
		rings.some(ring => {
			const from = ring.addresses.find(({device}) => device === a);
			const to = ring.addresses.find(({device}) => device === b);
			return (
				from !== undefined &&
				to !== undefined &&
				ringPath(network, {from, to}, removed) !== null &&
				(transport !== 'udp' ||
					multicastHearers(network, {ring, from: from.device}, removed).has(to.device))
			);
		});
	const exchange = (a: string, b: string): boolean => talks(a, b) && talks(b, a);
	return new Map(
		alive.map(a => [a, new Set(alive.filter(b => a !== b && !exchange(a, b)))] as const),
	);
}

const shown = (strangers: Strangers): readonly string[] =>
	[...strangers].map(([member, others]) => `${member}: ${[...others].sort().join(' ')}`);

/** One to three things out of order, of every kind that a removal knows. */
function drawRemoval(network: Network, prng: Prng): Removal {
	const some = <Thing>(things: readonly Thing[], chance: number): readonly Thing[] =>
		things.filter(() => prng.below(1000) < (1000 * chance) / Math.max(1, things.length));
	const {devices, cables, overlays} = network;
	const tunnels = overlays.flatMap(({id, tunnels: overlayTunnels}) =>
		overlayTunnels.map(tunnel => tunnelName(id, tunnel)),
	);
	return removal({
		devices: some(devices, 0.7).map(({id}) => id),
		cables: some(cables, 0.8).map(({id}) => id),
		oneWayCuts: some(cables, 0.3).map(({id}) => [id, prng.below(2) === 0 ? 'aToB' : 'bToA']),
		overlays: some(overlays, 0.1).map(({id}) => id),
		tunnels: some(tunnels, 0.3),
		multicastBlockedAt: some(devices, 0.2).map(({id}) => id),
	});
}

test('who is a stranger to whom is the same as when every pair is asked again', t => {
	const names = [
		'campus-san',
		'reference-three-node',
		'tinc-ovs-hyperconverged',
		'openvpn-three-node',
	];
	const drawn = Array.from({length: 60}, (_, seed) => randomNetwork(seed));
	let parted = 0;
	for (const [index, network] of [...names.map(shippedNetwork), ...drawn].entries()) {
		const prng = createPrng(index, 'removals');
		for (let round = 0; round < 8; round += 1) {
			const removed = drawRemoval(network, prng);
			const expected = shown(askedOneByOne(network, removed));
			t.deepEqual(
				shown(strangersAmong(network, removed)),
				expected,
				`network ${index}, round ${round}`,
			);
			parted += expected.some(line => !line.endsWith(': ')) ? 1 : 0;
		}
	}
	t.true(parted > 50, `only ${parted} removals parted anybody`);
});

test('a bond that takes its other card may lead to other neighbours', t => {
	const network = networkOf(`
schemaVersion: 1
name: bonds
title: A bond between two switches that know nothing of each other
servers:
  a:
    interfaces: {eth0: {}, eth1: {}, bond0: {kind: bond, ports: [eth0, eth1], mode: active-backup, address: 10.0.0.1/24}}
  b: {interfaces: {bond0: {address: 10.0.0.2/24}}}
  c: {interfaces: {bond0: {address: 10.0.0.3/24}}}
switches: {left: {}, right: {}}
cables:
  a-left: {ends: [a.eth0, left]}
  a-right: {ends: [a.eth1, right]}
  b-left: {ends: [b.bond0, left]}
  c-right: {ends: [c.bond0, right]}
stack: {preset: corosync-3, corosync: {links: [{over: bond0}]}}
`);
	t.deepEqual(shown(strangersAmong(network)), ['a: c', 'b: c', 'c: a b']);
	const cut = removal({cables: network.cables.filter(({id}) => id === 'a-left').map(({id}) => id)});
	t.deepEqual(shown(strangersAmong(network, cut)), ['a: b', 'b: a c', 'c: b']);
});
