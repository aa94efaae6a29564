/** One draw on Ceph in stretch mode: two rooms and an office with the tie-breaker, and one timed fault that is followed by a rest. */
import {createPrng, type Prng} from '../../../src/core/prng.ts';
import {oneOf} from '../_support/draw-design.ts';
import {withFault} from '../timed/fault.ts';
import type {Length, Subject} from '../timed/timed.types.ts';
import {stretchedTimes} from './stretched-times.ts';

const FAULT_SECONDS: Record<Length, readonly number[]> = {
	short: [15, 30, 60, 75],
	long: [300, 600, 900],
};

const REST_SECONDS: Record<Length, number> = {short: 70, long: 180};

export const STRETCHED: Subject = {
	name: 'stretched',
	draw(length, seed, index) {
		const prng = createPrng(seed, `${length} stretched ${index}`);
		return withFault(drawDesign(prng.fork('design')), {
			fault: drawFault(prng.fork('fault'), index),
			seconds: oneOf(prng.fork('length'), FAULT_SECONDS[length]),
			restSeconds: REST_SECONDS[length],
		});
	},
	timesOf: stretchedTimes,
};

function drawDesign(prng: Prng) {
	const [inA, inB] = oneOf(prng, [
		[2, 2],
		[2, 2],
		[3, 2],
		[3, 3],
	] as const);
	const monitors = oneOf(prng, [
		'a1, b1, a2, b2, office',
		'office, b1, b2, a1, a2',
		'a1, b1, office',
	]);
	const hasClusterNetwork = oneOf(prng, [false, true]);
	const back = (first: number): string =>
		hasClusterNetwork ? `, eth1: {address: 10.2.0.${first}$n/24}` : '';
	const [roomA, roomB] = [`a1..${inA}`, `b1..${inB}`];
	const lines = [
		'schemaVersion: 2',
		'name: drawn',
		'sites: {room-a: {}, room-b: {}, town: {}}',
		'servers:',
		`  ${roomA}: {site: room-a, interfaces: {eth0: {address: 10.1.0.1$n/24}${back(1)}}}`,
		`  ${roomB}: {site: room-b, interfaces: {eth0: {address: 10.1.0.2$n/24}${back(2)}}}`,
		'  office: {site: town, interfaces: {eth0: {address: 10.1.0.31/24}}}',
		'switches: {switch-a: {site: room-a}, switch-b: {site: room-b}, lan: {site: town}}',
		'cables:',
		...cablesOf('a', roomA, hasClusterNetwork),
		...cablesOf('b', roomB, hasClusterNetwork),
		'  office-lan: {ends: [office.eth0, lan]}',
		'stack:',
		'  preset: none',
		'  ceph:',
		'    over: eth0',
		...(hasClusterNetwork ? ['    cluster_network: eth1'] : []),
		`    monitors: [${monitors}]`,
		`    osds: {${roomA}: ${inB}, ${roomB}: ${inA}}`,
		'    tiebreaker_mon: office',
	];
	return {
		text: `${lines.join('\n')}\n`,
		title: `${inA} + ${inB} hosts, monitors on ${monitors}${hasClusterNetwork ? ', with a cluster network' : ''}`,
	};
}

const cablesOf = (room: string, hosts: string, hasClusterNetwork: boolean): readonly string[] => [
	`  line-${room}: {ends: [switch-${room}, lan], rate: 10Gbit, length: 100m}`,
	`  ${hosts}-lan: {ends: [${room}$n.eth0, switch-${room}], rate: 10Gbit, vlans: {untagged: 1}}`,
	...(hasClusterNetwork
		? [
				`  ${hosts}-back: {ends: [${room}$n.eth1, switch-${room}], rate: 10Gbit, vlans: {untagged: 2}}`,
			]
		: []),
];

/** The kinds of fault take turns, so that a few draws have them all. */
function drawFault(prng: Prng, index: number): string {
	const room = oneOf(prng, ['a', 'b']);
	const host = `${room}${oneOf(prng, [1, 2])}`;
	const faults = [
		`site-down, target: 'site:room-${room}'`,
		`node-kill, target: ${host}`,
		`partition, target: [['site:room-a'], ['site:room-b']], by: firewall`,
		`partition, target: [['site:room-${room}']]`,
		oneOf(prng, [`node-freeze, target: ${host}`, `cable-cut, target: 'cable:${host}-lan'`]),
		oneOf(prng, ['node-kill, target: office', `cable-cut, target: 'cable:office-lan'`]),
	];
	return faults[(index - 1) % faults.length] ?? '';
}
