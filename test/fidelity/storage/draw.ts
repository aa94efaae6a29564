/** One draw on storage: a small design on a switch or a tap, and one timed fault that is followed by a rest. */
import {createPrng, type Prng} from '../../../src/core/prng.ts';
import {oneOf} from '../_support/draw-design.ts';
import {withFault} from '../timed/fault.ts';
import type {Length, Subject} from '../timed/timed.types.ts';
import {storageTimes} from './times.ts';

export const STORAGE_KINDS = ['ceph', 'gluster', 'iscsi', 'sanlock'] as const;

const FAULT_SECONDS: Record<Length, readonly number[]> = {
	short: [5, 15, 30, 60, 100],
	long: [300, 600, 900],
};

/** TCP may wait for as long again as the fault lasted, up to two minutes. */
const REST_SECONDS: Record<Length, number> = {short: 90, long: 180};

export const STORAGE: Subject = {
	name: 'storage',
	draw(length, seed, index) {
		const prng = createPrng(seed, `${length} storage ${index}`);
		const design = drawDesign(prng.fork('design'));
		return withFault(design, {
			fault: drawFault(prng.fork('fault'), design.nodes),
			seconds: oneOf(prng.fork('length'), FAULT_SECONDS[length]),
			restSeconds: REST_SECONDS[length],
		});
	},
	timesOf: storageTimes,
};

type Place = {readonly count: number; readonly over: string};

type Storage = {
	readonly settings: string;
	/** The lines below `stack`. */
	readonly stack: readonly string[];
	readonly guests: string;
};

function drawDesign(prng: Prng) {
	// Ceph and Gluster have most timers, so they are drawn twice as often.
	const kind = oneOf(prng, [...STORAGE_KINDS, 'ceph', 'gluster'] as const);
	const count = kind === 'ceph' ? oneOf(prng, [3, 4]) : 3;
	const tap = oneOf(prng, [null, null, null, 'tinc', 'tinc', 'openvpn'] as const);
	const {settings, stack, guests} = STORES[kind](prng, {count, over: tap ? 'vpn' : 'eth0'});
	const all = `node1..${count}`;
	const addresses = `subnet: 10.2.0.0/24, addresses: {${all}: 10.2.0.1..${count}}, mtu: 1400`;
	const lines = [
		'schemaVersion: 2',
		'name: drawn',
		'servers:',
		`  ${all}: {interfaces: {eth0: {address: 10.1.0.$n/24}}}`,
		'switches: {lan: {}}',
		'cables:',
		`  ${all}-lan: {ends: [node$n.eth0, lan], rate: 10Gbit}`,
		...(tap ? ['overlays:', `  vpn: {kind: ${tap}, ${TAPS[tap](count)}, ${addresses}}`] : []),
		'stack:',
		'  preset: none',
		...stack.map(line => `  ${line}`),
		'services:',
		`  ${guests}`,
	];
	return {
		text: `${lines.join('\n')}\n`,
		nodes: Array.from({length: count}, (_, at) => `node${at + 1}`),
		title: `${count} nodes, ${kind} on ${tap ?? 'a switch'} ${settings}`.trim(),
	};
}

const TAPS = {
	tinc: (count: number) => `members: [node1..${count}], pingInterval: 2s, pingTimeout: 2s`,
	openvpn: (count: number) =>
		`server: node1, clients: [node2..${count}], clientToClient: true, keepalive: {interval: 2s, timeout: 10s}`,
};

const STORES: Record<(typeof STORAGE_KINDS)[number], (prng: Prng, place: Place) => Storage> = {
	ceph: (_prng, {count, over}) => ({
		settings: '',
		stack: [`ceph: {over: ${over}, monitors: [node1..3], osds: {node1..${count}: 1}}`],
		guests: `vm1..${count}: {server: node1..${count}, storage: ceph}`,
	}),
	gluster: (prng, {over}) => {
		const options = `options: {network.ping-timeout: ${oneOf(prng, [5, 10, 20, 42])}}`;
		const settings = `arbiter: ${oneOf(prng, ['true', 'false'])}, ${options}`;
		return {
			settings: `(${settings})`,
			stack: [`gluster: {over: ${over}, volumes: {vms: {bricks: [node1..3], ${settings}}}}`],
			guests: "vm1..3: {server: node1..3, storage: 'gluster:vms'}",
		};
	},
	iscsi: (_prng, {over}) => onIscsi(over, 'cluster-lvm'),
	sanlock: (prng, {over}) => {
		const {stack, guests} = onIscsi(over, 'leases');
		const settings = `io_timeout: ${oneOf(prng, [2, 5, 10])}`;
		// A container has no watchdog.
		const keys = `hosts: {node2: 1, node3: 2}, storage: 'iscsi:vms', watchdog: false, ${settings}`;
		return {settings: `(${settings})`, stack: [...stack, `sanlock: {${keys}}`], guests};
	},
};

/** The lab's initiator is the one in qemu. */
const onIscsi = (over: string, protection: string): Storage => ({
	settings: '',
	stack: [
		`iscsi: {vms: {target: node1, initiators: [node2, node3], over: ${over}, initiator: libiscsi, protection: ${protection}}}`,
	],
	guests: "vm2..3: {server: node2..3, storage: 'iscsi:vms'}",
});

function drawFault(prng: Prng, nodes: readonly string[]): string {
	const one = oneOf(prng, nodes);
	const cable = `target: 'cable:${one}-lan'`;
	return oneOf(prng, [
		`cable-cut, ${cable}`,
		`cable-cut, ${cable}, mode: no-carrier`,
		`cable-cut, ${cable}, direction: ${oneOf(prng, ['aToB', 'bToA'])}`,
		`cable-flap, ${cable}, down: 4s, up: 4s`,
		`partition, target: [[${one}]]`,
		`node-kill, target: ${one}`,
		`node-freeze, target: ${one}`,
	]);
}
