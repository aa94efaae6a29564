/** The commonest small clusters, each with the choices in which owners differ. */

/** Mini PCs with one gigabit port each, and a backup server. */
export const minis = ({
	nodes = 3,
	guest = 'highlyAvailable: true, replication: {to: [m1..3]}',
	traffic = '',
	purpose = 'home-ha',
}): string => `schemaVersion: 1
name: minis
servers:
  m1..${nodes}:
    resources: {memory: 64GiB}
    interfaces: {eth0: {}, vmbr0: {kind: bridge, ports: [eth0], address: 192.168.7.$n/24}}
  vault: {role: bystander, interfaces: {eth0: {address: 192.168.7.50/24}}}
switches: {desk: {kind: unmanaged}}
cables:
  m1..${nodes}-desk: {ends: [m$n.eth0, desk], rate: 1Gbit}
  vault-desk: {ends: [vault.eth0, desk], rate: 1Gbit}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: vmbr0}]}}
services:
  g1..6: {server: m1..${nodes}, memory: 1GiB, disk: 200GiB, ${guest}}
traffic: {${traffic}}
requirements: {purpose: ${purpose}}
`;

/** Ceph nodes with a 25 Gbit/s port `fast0` and a gigabit port `slow0`, each on a switch of its own. */
export const twoSpeeds = ({
	ceph = 'over: fast0',
	osds = 'c1..4',
	links = ['slow0', 'fast0'],
	purpose = 'company-ha',
}): string => `schemaVersion: 1
name: two-speeds
servers:
  c1..4: {interfaces: {fast0: {address: 10.8.0.$n/24}, slow0: {address: 10.9.0.$n/24}}}
switches: {fibre: {}, copper: {}}
cables:
  c1..4-fibre: {ends: [c$n.fast0, fibre], rate: 25Gbit}
  c1..4-copper: {ends: [c$n.slow0, copper], rate: 1Gbit}
stack:
  preset: proxmox-ve-9
  corosync: {links: [${links.map(port => `{over: ${port}}`).join(', ')}]}
  ceph: {monitors: [c1..3], osds: {${osds}: 3}, ${ceph}}
services:
  g1..8: {server: c1..4, storage: ceph, highlyAvailable: true}
requirements: {purpose: ${purpose}}
`;

/** Everything on one slow LACP bond to two switches with these settings. */
export const oneBond = (switches: string): string => `schemaVersion: 1
name: one-bond
servers:
  b1..3:
    interfaces:
      eth1..2: {}
      bond0: {kind: bond, ports: [eth1, eth2], mode: 802.3ad}
      vmbr0: {kind: bridge, ports: [bond0], address: 10.4.0.$n/24}
switches: {top1..2: {${switches}}}
cables:
  b1..3-left: {ends: [b$n.eth1, top1], rate: 25Gbit}
  b1..3-right: {ends: [b$n.eth2, top2], rate: 25Gbit}
  across1..2: {ends: [top1, top2], rate: 25Gbit, lag: across}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: vmbr0}]}
  ceph: {monitors: [b1..3], osds: {b1..3: 3}, over: vmbr0}
services:
  g1..6: {server: b1..3, storage: ceph, highlyAvailable: true}
requirements: {purpose: company-ha}
`;

/** Two Pacemaker nodes that fence each other without a delay. A QDevice ends that race, and so does a free setting. */
export const FENCING_PAIR = `schemaVersion: 1
name: fencing-pair
servers:
  p1..2: {interfaces: {eth0: {address: 10.6.0.$n/24}, eth1: {address: 10.7.0.$n/24}}}
switches: {front: {}, back: {}}
cables:
  p1..2-front: {ends: [p$n.eth0, front]}
  p1..2-back: {ends: [p$n.eth1, back]}
stack:
  preset: rhel-ha
  corosync: {links: [{over: eth1}], quorum: {two_node: true}}
  fencing: {agent: fence_ipmilan, at: front}
services:
  shop: {server: p1, highlyAvailable: true, replication: {to: [p2]}, network: eth0}
requirements: {purpose: company-ha}
`;
