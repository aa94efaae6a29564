/** Draws short tests that aim at the judge: every key of `expect`, named places, turns, flaps, a QDevice and a tunnel. */
import fc from 'fast-check';
import type {Step} from './draw.ts';

export type DrawnTest = {
	readonly steps: readonly Step[];
	readonly failOnHarm?: boolean;
	readonly each?: 'in-turn';
	readonly expectAfterRepair?: Step;
};

/** Every design has the cable `idle`, which carries nothing, and the guest `web` on n1. */
const design = (nodes: number, servers: string, rest: string): string => `schemaVersion: 2
name: drawn
title: A cluster for drawn tests
servers:
  n1..${nodes}:
    resources: {memory: 64GiB}
    interfaces:
      eth0: {address: 10.0.0.$n/24}
      eth1: {address: 10.1.0.$n/24}
      eth2: {address: 10.2.0.$n/24}
      eth3: {}
  ${servers}
switches: {lan: {}, second: {}, office: {}, unused: {}}
cables:
  lan1..${nodes}: {ends: [n$n.eth0, lan]}
  second1..${nodes}: {ends: [n$n.eth1, second]}
  office1..${nodes}: {ends: [n$n.eth2, office]}
  idle: {ends: [n1.eth3, unused]}
${rest}`;

const HA = 'highlyAvailable: true, users: office, network: eth2';

export const DESIGNS = {
	'Ceph and a virtual IP': design(
		3,
		'',
		`stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}]}
  ceph: {monitors: [n1..3], over: eth1, osds: {n1..3: 1}}
services:
  web: {server: n1, memory: 4GiB, storage: ceph, ${HA}}
addresses:
  front: {kind: keepalived, address: 10.2.0.200/24, over: eth2, holders: {n1: {priority: 150}, n2: {priority: 100}}}
`,
	),
	'a QDevice and too little memory': design(
		2,
		'pi: {role: arbiter, interfaces: {eth0: {address: 10.0.0.9/24}}}',
		`  pi: {ends: [pi.eth0, lan]}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}], quorum: {device: {net: {host: pi}}}}
services:
  web: {server: n1, memory: 40GiB, ${HA}, replication: {to: [n2], every: 5min}}
  mail: {server: n2, memory: 40GiB, users: office, network: eth2}
`,
	),
	'a tunnel beside a cable': design(
		3,
		'',
		`overlays:
  vpn: {kind: wireguard, members: [n1, n2, n3], underlay: eth1, subnet: 10.9.0.0/24, addresses: {n1: 10.9.0.1, n2: 10.9.0.2, n3: 10.9.0.3}}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: vpn}, {over: eth0}]}
services:
  web: {server: n1, memory: 4GiB, ${HA}, replication: {to: [n2, n3], every: 5min}}
`,
	),
};

const oneOf = <Value>(...values: readonly Value[]) => fc.constantFrom(...values);

/** The values of each key of `expect`. */
export const CLAIMS: Readonly<Record<string, readonly unknown[]>> = {
	quorate: ['members', 'others', ['n2', 'n3'], 'none'],
	services: ['running', {web: 'n1'}, {web: ['n2', 'n3']}, {web: 'stopped'}],
	users: ['reached', {web: 'cut-off'}],
	addresses: ['held', {front: 'n1'}, {front: 'n2'}],
	storage: ['usable', {ceph: ['n2', 'n3']}, 'lost'],
	reset: ['none', 'n1'],
	splitBrain: ['none'],
	membershipsMax: [0, 3],
	withoutQuorumMax: ['0s', '30s'],
	downtimeMax: ['0s', '1min'],
	stopMax: ['0s'],
	stallMax: ['0s'],
	dataLostMax: ['0s', '10min'],
	roundTripMax: ['2ms'],
	config: ['applied'],
	links: ['connected'],
	mtu: ['fits'],
};

const EXPECTATION = fc
	.tuple(
		fc.oneof(
			...Object.entries(CLAIMS).flatMap(([key, values]) =>
				values.map(value => fc.constant({[key]: value})),
			),
		),
		oneOf<Step>({}, {}, {within: '15s'}, {within: '4min'}),
	)
	.map(([claim, deadline]): Step => ({...claim, ...deadline}));

const NODE_FAULTS = ['partition', 'node-kill', 'node-maintenance', 'node-freeze'];

/** The lengths keep away from corosync's and the watchdog's timers, where a millisecond decides the colour. */
const LENGTH = oneOf<Step>({}, {}, {for: '20s'}, {for: '5min'});

const FAULT = fc.oneof(
	fc.record({fault: oneOf(...NODE_FAULTS), target: oneOf('n1', 'n1', 'n2')}),
	oneOf<Step>(
		{fault: 'node-kill', target: 'arbiter'},
		{fault: 'daemon-freeze', daemon: 'corosync-qnetd', target: 'arbiter'},
		{fault: 'switch-down', target: 'all:switch'},
		{fault: 'cable-cut', target: 'cable:second1'},
		{fault: 'cable-cut', target: 'cable:office1'},
		{fault: 'impairment', target: 'cable:second1', extraDelay: '9ms'},
		{fault: 'impairment', target: 'cable:lan1', extraDelay: '9ms'},
		{fault: 'impairment', target: 'cable:office1', mtu: 1300},
	),
);

export const CHANGE = fc.oneof(
	{arbitrary: fc.tuple(FAULT, LENGTH).map(([fault, length]) => ({...fault, ...length})), weight: 4},
	oneOf<Step>(
		{fault: 'cable-flap', target: 'cable:lan1', down: '20s', up: '40s', times: 3},
		{fault: 'cable-flap', target: 'cable:second2', down: '2s', up: '20s', for: '5min'},
		{stopCluster: 'n2..3'},
		{editConfig: {totem: {token: 5000}}, file: 'local', target: 'n1'},
	),
);

const inOneRun = fc
	.tuple(
		fc.array(fc.tuple(oneOf([], [], [{wait: '90s'}]), CHANGE), {minLength: 1, maxLength: 2}),
		EXPECTATION,
		oneOf(false, false, false, false, true),
	)
	.map(([changes, expect, isAfterRepair]): DrawnTest => {
		const steps = changes.flat(2);
		return isAfterRepair ? {steps, expectAfterRepair: expect} : {steps: [...steps, {expect}]};
	});

const inTurn = fc.tuple(oneOf(...NODE_FAULTS), EXPECTATION).map(([fault, expect]): DrawnTest => ({
	each: 'in-turn',
	steps: [
		{fault, target: 'each:node', for: '2min'},
		{expect},
		{wait: 'settled'},
		{expect: {quorate: 'members'}},
	],
}));

export const drawnTests = fc.oneof({arbitrary: inOneRun, weight: 6}, inTurn);
