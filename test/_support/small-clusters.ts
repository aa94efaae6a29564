/** Nodes on one switch, for chaos tests that need little else. */
type Cluster = {
	readonly nodes: number;
	readonly preset?: string;
	/** Further keys of `stack.corosync`, each after a comma. */
	readonly corosync?: string;
	/** Further sections of the design. */
	readonly rest?: string;
};

export const smallCluster = ({
	nodes,
	preset = 'proxmox-ve-9',
	corosync = '',
	rest = '',
}: Cluster): string =>
	`schemaVersion: 1
name: small
title: Nodes on one switch
servers:
  n1..${nodes}:
    resources: {memory: 64GiB}
    interfaces: {eth0: {address: 10.0.0.$n/24}}
switches: {lan: {}}
cables:
  lan1..${nodes}: {ends: [n$n.eth0, lan], rate: 10Gbit}
stack:
  preset: ${preset}
  corosync: {links: [{over: eth0}]${corosync}}
${rest}`;

/** An HA guest on n1, replicated to these nodes. */
export const haGuest = (to: string): string =>
	`services:
  vm1: {server: n1, memory: 4GiB, network: eth0, highlyAvailable: true, replication: {to: [${to}], every: 5min}}
`;

export const TWO_NODE = ', quorum: {two_node: true}';

/** Two racks of two nodes. Corosync uses the LAN, which has a switch in each rack. All nodes share a second network. */
export const TWO_RACKS = `schemaVersion: 1
name: racks
title: Four nodes in two racks
servers:
  n1..4: {interfaces: {eth0: {address: 10.0.0.$n/24}, eth1: {address: 10.1.0.$n/24}}}
switches: {left: {}, right: {}, data: {}}
cables:
  left1..2: {ends: [n$n.eth0, left]}
  right3..4: {ends: [n$n.eth0, right]}
  trunk: {ends: [left, right]}
  data1..4: {ends: [n$n.eth1, data]}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}]}
`;

/** Nodes and their QDevice on one switch. `net` has further keys of the QDevice. */
export const withQdevice = (nodes: number, net = ''): string =>
	smallCluster({nodes, corosync: `, quorum: {device: {net: {host: witness, ${net}}}}`})
		.replace(
			'servers:',
			'servers:\n  witness: {role: arbiter, interfaces: {eth0: {address: 10.0.0.99/24}}}',
		)
		.replace('cables:', 'cables:\n  witness-lan: {ends: [witness.eth0, lan]}');
