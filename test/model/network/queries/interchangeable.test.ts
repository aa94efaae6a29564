import test from 'ava';
import type {Network} from '../../../../src/model/network/network.types.ts';
import {groupInterchangeable} from '../../../../src/model/network/queries/interchangeable.ts';
import {islandsOf} from '../../../_support/islands.ts';
import {removalOf} from '../../../../src/model/network/queries/removal.ts';
import {strangersAmong} from '../../../../src/model/network/queries/strangers.ts';
import {lanDesign} from '../../../_support/lan-design.ts';
import {draw} from '../../../_support/drawn-network.ts';
import {networkOf, shippedNetwork} from '../../../_support/networks.ts';
import {meshDesign} from '../../../_support/mesh-design.ts';

/** The network's failures in groups, as `server:a server:b`. */
function kindsIn(network: Network): readonly string[] {
	return groupInterchangeable(network, network.failureDomains).map(kind =>
		kind.map(({id}) => id).join(' '),
	);
}

/** One for each device. */
const partsOf = ({devices}: Network) =>
	devices.map(({id}) => ({name: String(id), devices: [id], cables: []}));

const lan = (changes: readonly (readonly [string, string])[] = []): Network =>
	networkOf(changes.reduce((text, [from, to]) => text.replace(from, to), lanDesign(5)));

test('on one switch every server is like every other, but for the lowest nodeid', t => {
	t.deepEqual(kindsIn(lan()), [
		'server:node1',
		'server:node2 server:node3 server:node4 server:node5',
		'switch:sw0',
		'cable:cable1-0',
		'cable:cable2-0 cable:cable3-0 cable:cable4-0 cable:cable5-0',
		'site:lab',
	]);
});

test('another delay on its cable makes a server another one', t => {
	const kinds = kindsIn(
		lan([
			[
				'cable3-0: {ends: [node3.eth0, sw0], oneWayDelay: 0.1ms',
				'cable3-0: {ends: [node3.eth0, sw0], oneWayDelay: 5ms',
			],
		]),
	);
	t.true(kinds.includes('server:node3'));
	t.true(kinds.includes('cable:cable3-0'));
	t.true(kinds.includes('server:node2 server:node4 server:node5'));
});

test('guests, votes and settings that name a node make a server another one', t => {
	const guest =
		'services: {vm: {server: node2, cpuCores: 1, memory: 1GiB, disk: 1GiB}}\nrequirements';
	t.true(
		kindsIn(lan([['requirements', guest]])).includes('server:node3 server:node4 server:node5'),
	);
	const votes = lan([['node4: {site: lab,', 'node4: {site: lab, votes: 2,']]);
	t.true(kindsIn(votes).includes('server:node2 server:node3 server:node5'));
	const quorum = 'corosync:\n    quorum: {auto_tie_breaker: 1, auto_tie_breaker_node: highest}';
	t.true(kindsIn(lan([['corosync:', quorum]])).includes('server:node2 server:node3 server:node4'));
});

test('sites that are built the same way can change places with all that stands in them', t => {
	const network = draw({
		servers: ['n1:home', 'n2:paris', 'n3:paris', 'n4:rome', 'n5:rome'],
		switches: ['home', 'paris', 'rome'],
		cables: ['paris-home', 'rome-home', 'n1-home', 'n2-paris', 'n3-paris', 'n4-rome', 'n5-rome'],
	});
	const names = groupInterchangeable(network, partsOf(network)).map(kind =>
		kind.map(({name}) => name).join(' '),
	);
	t.deepEqual(names, ['n1', 'n2 n3 n4 n5', 'home', 'paris rome']);
});

test('rings of different length are told apart, though everybody in them has the same neighbours', t => {
	const ring = (names: readonly string[]): readonly string[] =>
		names.map((name, index) => `${name}-${names[(index + 1) % names.length] ?? ''}`);
	const network = draw({
		servers: ['n1'],
		switches: ['a1', 'a2', 'a3', 'b1', 'b2', 'b3', 'b4'],
		cables: [...ring(['a1', 'a2', 'a3']), ...ring(['b1', 'b2', 'b3', 'b4'])],
	});
	const parts = network.cables.map(({id}) => ({devices: [], cables: [id]}));
	t.deepEqual(
		groupInterchangeable(network, parts).map(({length}) => length),
		[3, 4],
	);
});

test('what is interchangeable leaves equal islands behind', t => {
	const names = ['openvpn-three-node', 'reference-three-node', 'dedibox-gluster', 'campus-san'];
	for (const network of [lan(), ...names.map(shippedNetwork)]) {
		for (const kind of groupInterchangeable(network, network.failureDomains)) {
			const left = kind.map(domain =>
				islandsOf(strangersAmong(network, removalOf([domain])))
					.map(({members, missing}) => `${members.length}/${missing.length}`)
					.join(' '),
			);
			t.is(new Set(left).size, 1, kind.map(({id}) => id).join(' '));
		}
	}
});

/** The servers that stand for their groups. */
const testedServers = (text: string): readonly string[] =>
	kindsIn(networkOf(text)).flatMap(kind => /^server:(\S+)/.exec(kind)?.[1] ?? []);

for (const kind of ['tinc', 'wireguard'] as const) {
	test(`the members of a large ${kind} mesh are interchangeable, unless their cables differ`, t => {
		const text = meshDesign(17, kind);
		t.deepEqual(testedServers(text), ['node1', 'node2']);
		const slow = 'far: {ends: [node17.eth0, lan], rate: 10Gbit, oneWayDelay: 5ms}, node1..16-lan';
		t.deepEqual(testedServers(text.replace('node1..17-lan', slow)), ['node1', 'node2', 'node17']);
	});
}

test('the first name of a large tinc mesh is tested, because it relays', t => {
	const text = meshDesign(18, 'tinc').replaceAll('1..18', '2..18');
	t.deepEqual(testedServers(text), ['node2', 'node3', 'node10']);
});

test('every member of a tinc mesh is tested if it is small, or if some pairs have no tunnel that works', t => {
	t.is(testedServers(meshDesign(16, 'tinc')).length, 16);
	const large = meshDesign(17, 'tinc');
	const apart = 'far: {ends: [node17.eth0, other]}, node1..16-lan';
	const parted = large.replace('lan: {}', 'lan: {}, other: {}').replace('node1..17-lan', apart);
	t.is(testedServers(parted).length, 17);
});

test('the hub of a large tinc star stands for no other member', t => {
	const spokes = Array.from({length: 16}, (_, index) => `node${index + 1}: [node17]`);
	const star = meshDesign(17, 'tinc').replace('mtu: 1400', `connectTo: {${spokes.join(', ')}}`);
	t.true(kindsIn(networkOf(star)).includes('server:node17'));
});

/** Three nodes on a switch. They route over `eth1` to `eth3`, and have the given cables between them. */
const routedNetwork = (cables: Readonly<Record<string, string>>): Network =>
	networkOf(`schemaVersion: 2
name: routed
servers: {n1..3: {interfaces: {eth0: {address: 10.1.0.$n/24}, eth1: {}, eth2: {}, eth3: {}, spare: {}}}}
switches: {lan: {}}
cables:
  n1..3-lan: {ends: [n$n.eth0, lan]}
${Object.entries(cables)
	.map(([name, ends]) => `  ${name}: {ends: [${ends}]}`)
	.join('\n')}
stack:
  preset: proxmox-ve-9
  routing: {protocol: openfabric, over: [eth1, eth2, eth3], addresses: {n1: 10.2.0.1, n2: 10.2.0.2, n3: 10.2.0.3}}
  corosync: {links: [{over: eth0}, {over: lo}]}
`);

const TRIANGLE = {a: 'n1.eth1, n2.eth1', b: 'n1.eth2, n3.eth2', c: 'n2.eth2, n3.eth1'};

test('a cable that is not routed over stands for none that is', t => {
	t.true(kindsIn(routedNetwork(TRIANGLE)).includes('cable:a cable:b'));
	const kinds = kindsIn(routedNetwork({...TRIANGLE, a: 'n1.spare, n2.spare'}));
	t.true(kinds.includes('cable:b'));
	t.true(kinds.includes('server:n3'));
});

test('of two routed cables side by side, the idle one does not stand for the one in use', t => {
	t.true(kindsIn(routedNetwork({idle: 'n2.eth3, n3.eth3', ...TRIANGLE})).includes('cable:c'));
});
