/** Small designs about which a report can easily claim too much. */
import {init} from '../../../../src/app/index.ts';

const BRIDGE = {kind: 'bridge', ports: ['eth0'], address: '10.0.0.$n/24'};
const STACK = {preset: 'proxmox-ve-9', corosync: {links: [{over: 'vmbr0'}]}};
const GUEST = {memory: '8GiB', highlyAvailable: true};
const NODE = {
	price: '900 EUR',
	resources: {memory: '64GiB', disk: '1000GiB'},
	interfaces: {eth0: {}, vmbr0: BRIDGE},
};

/** Three nodes on one switch. Each section replaces that of its name. */
const writeDesign = (sections: object): string =>
	JSON.stringify({
		schemaVersion: 2,
		name: 'awkward',
		servers: {'n1..3': NODE},
		switches: {sw1: {price: '200 EUR'}},
		cables: {'a1..3': {ends: ['n$n.eth0', 'sw1'], rate: '10Gbit'}},
		stack: STACK,
		services: {'vm1..3': {...GUEST, server: 'n1..3', replication: {to: ['n1..3']}}},
		requirements: {purpose: 'home-ha'},
		...sections,
	});

const writeCephDesign = (disk: string): string =>
	writeDesign({
		servers: {
			'n1..3': {...NODE, interfaces: {...NODE.interfaces, eth1: {address: '10.0.1.$n/24'}}},
		},
		switches: {'sw1..2': {}},
		cables: {
			'a1..3': {ends: ['n$n.eth0', 'sw1'], rate: '10Gbit'},
			'b1..3': {ends: ['n$n.eth1', 'sw2']},
		},
		stack: {
			...STACK,
			corosync: {links: [{over: 'eth1'}, {over: 'vmbr0'}]},
			ceph: {over: 'vmbr0', monitors: ['n1..3'], osds: {'n1..3': 2}},
		},
		services: {'vm1..3': {...GUEST, server: 'n1..3', storage: 'ceph', disk}},
	});

export const AWKWARD_DESIGNS: Readonly<Record<string, string>> = {
	'a redundant network under guests without HA': init({
		nodes: 3,
		guests: 4,
		network: 'redundant',
		storage: 'local',
		purpose: 'company',
	}).text,
	'a home whose Ceph has no bonds': writeCephDesign('50GiB'),
	'a Ceph with free space, but too little for a failed disk': writeCephDesign('200GiB'),
	'free memory on the node without a replica': writeDesign({
		services: {
			erp: {
				...GUEST,
				memory: '40GiB',
				server: 'n1',
				replication: {to: ['n2']},
				group: ['n1', 'n2'],
			},
			mail: {
				...GUEST,
				memory: '40GiB',
				server: 'n2',
				replication: {to: ['n3']},
				group: ['n2', 'n3'],
			},
		},
	}),
	'two sites that each reset the other': writeDesign({
		sites: {north: {}, south: {}},
		servers: {'n1..2': {...NODE, site: 'north'}, 'n3..4': {...NODE, site: 'south'}},
		switches: {sw1: {site: 'north'}, sw2: {site: 'south'}},
		cables: {
			'a1..2': {ends: ['n$n.eth0', 'sw1']},
			'a3..4': {ends: ['n$n.eth0', 'sw2']},
			line: {ends: ['sw1', 'sw2'], length: '300m'},
		},
		services: {'vm1..4': {...GUEST, server: 'n1..4', replication: {to: ['n1..4']}}},
		requirements: {purpose: 'two-sites-ha'},
	}),
	'two nodes that each take quorum with them': writeDesign({
		servers: {'n1..2': NODE},
		cables: {'a1..2': {ends: ['n$n.eth0', 'sw1']}},
		services: {'vm1..2': {...GUEST, server: 'n1..2', replication: {to: ['n1..2']}}},
	}),
	'slow LACP, which blocks in a test without a row': writeDesign({
		servers: {
			'n1..3': {
				...NODE,
				interfaces: {
					eth0: {},
					eth1: {},
					bond0: {kind: 'bond', ports: ['eth0', 'eth1'], mode: '802.3ad'},
					vmbr0: {...BRIDGE, ports: ['bond0']},
				},
			},
		},
		switches: {'sw1..2': {mlag: 'pair', keepalive: true}},
		cables: {
			'peer1..2': {ends: ['sw1', 'sw2'], lag: 'peer'},
			'a1..3': {ends: ['n$n.eth0', 'sw1']},
			'b1..3': {ends: ['n$n.eth1', 'sw2']},
		},
		requirements: {purpose: 'company-ha'},
	}),
};
