/** A step for each fault, which the reference shows and a test runs on the shipped design that it stands under. */

const BY_DESIGN: Readonly<Record<string, readonly string[]>> = {
	'tap-overlay': [
		"{fault: cable-cut, target: 'cable:node1-management'}",
		"{fault: cable-flap, target: 'cable:node1-switch1', down: 2s, up: 5s, times: 3}",
		"{fault: port-shut, target: 'cable:node1-switch1'}",
		"{fault: interface-down, target: 'node:node1', interface: eth2}",
		"{fault: interface-mtu, target: 'node:node1', interface: eth2, mtu: 1300}",
		"{fault: wrong-vlan, target: 'cable:node1-management'}",
		"{fault: cables-swapped, target: ['cable:node1-switch1', 'cable:node1-management']}",
		"{fault: impairment, target: 'cable:node1-management', extraDelay: 5ms, loss: 1%}",
		"{fault: full-queue, target: 'cable:node1-management', queue: 4MB, for: 20s}",
		"{fault: load, target: 'node:node1', traffic: migration, for: 20s}",
		"{fault: multicast-block, target: 'overlay:vpn'}",
		"{fault: broadcast-storm, target: 'switch:management', for: 20s}",
		"{fault: node-kill, target: 'node:node1'}",
		"{fault: node-crash, target: 'node:node1'}",
		"{fault: node-stop, target: 'node:node1'}",
		"{fault: node-freeze, target: 'node:node1', for: 20s}",
		"{fault: node-restart, target: 'node:node1'}",
		"{fault: node-maintenance, target: 'node:node1'}",
		'{fault: ha-disarm, target: members}',
		"{fault: guests-stop, target: 'node:node1'}",
		"{fault: daemon-kill, target: 'node:node1', daemon: corosync}",
		"{fault: daemon-freeze, target: 'node:node1', daemon: corosync, for: 20s}",
		"{fault: daemon-restart, target: 'node:node1', daemon: overlay}",
		"{fault: switch-down, target: 'switch:switch1'}",
		"{fault: switch-hang, target: 'switch:switch1'}",
		"{fault: switch-restart, target: 'switch:switch1', downFor: 2min}",
		'{fault: partition, target: [node1..2, node3], networks: all}',
		"{fault: non-transitive-partition, target: ['node:node1', 'node:node3']}",
		"{fault: route-loss, target: ['node:node1', 'node:node3']}",
		"{fault: firewall-drops, target: 'node:node3'}",
		"{fault: port-block, target: 'node:node3', port: 5405, protocol: udp}",
	],
	'gallery/company': ["{fault: ceph-noout, target: 'node:node1'}"],
	'gallery/company-san': ["{fault: shared-risk, target: 'shared-risk:ups1'}"],
	'gallery/two-nodes-and-a-pi': [
		"{fault: guests-migrate, target: 'node:pve1', to: {pve2: [files]}}",
	],
	'gallery/rented-wireguard': [
		"{fault: uplink-down, target: 'uplink:public1'}",
		"{fault: provider-down, target: 'provider:private'}",
	],
	'gallery/two-rooms': ["{fault: site-down, target: 'site:room1'}"],
};

/** These need a compose file with that service. */
const OF_CONTAINERS = [
	"{fault: container-kill, target: 'container:db'}",
	"{fault: container-freeze, target: 'container:db', for: 20s}",
];

export const FAULT_EXAMPLES = [
	...Object.entries(BY_DESIGN).flatMap(([design, steps]) => steps.map(step => ({design, step}))),
	...OF_CONTAINERS.map(step => ({design: null, step})),
];

export const exampleOf = (kind: string): string | undefined =>
	FAULT_EXAMPLES.find(({step}) => step.startsWith(`{fault: ${kind},`))?.step;
