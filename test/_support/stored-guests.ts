/** Three nodes with an HA guest each, and a network for corosync, for users and for storage. */
const STORES = {
	ceph: ['ceph', 'ceph: {over: st, monitors: [n1..3], osds: {n1..3: 1}}'],
	nfs: ['nfs:vms', 'nfs: {vms: {server: nas, clients: [n1..3], over: st}}'],
	smb: ['smb:vms', 'smb: {vms: {server: nas, clients: [n1..3], over: st}}'],
	iscsi: [
		'iscsi:vms',
		'iscsi: {vms: {target: nas, initiators: [n1..3], over: st, protection: cluster-lvm}}',
	],
	gluster: ['gluster:vms', 'gluster: {over: st, volumes: {vms: {bricks: [n1..3]}}}'],
	drbd: ['drbd:vms', 'drbd: {vms: {nodes: [n1..3], over: st, protocol: C, quorum: majority}}'],
	zfs: ['local', ''],
} as const;

export type StoreKind = keyof typeof STORES;

export const storedGuests = (kind: StoreKind, stack = 'preset: proxmox-ve-9'): string =>
	`schemaVersion: 2
name: stored
times: {serverBoot: 2min, bmcFence: 8s, guestBoot: 10s}
servers:
  n1..3:
    interfaces:
      ring: {address: 10.1.0.$n/24}
      lan: {}
      vmbr0: {kind: bridge, ports: [lan], address: 10.0.0.$n/24}
      nic: {mtu: 9000}
      st: {kind: bond, mode: active-backup, ports: [nic], address: 10.3.0.$n/24, mtu: 9000}
  nas: {role: bystander, interfaces: {st: {address: 10.3.0.20/24, mtu: 9000}}}
switches: {ring-sw: {}, lan-sw: {}, st-sw: {mtu: 9000}}
cables:
  n1..3-ring: {ends: [n$n.ring, ring-sw], rate: 1Gbit}
  n1..3-lan: {ends: [n$n.lan, lan-sw], rate: 10Gbit}
  n1..3-st: {ends: [n$n.nic, st-sw], rate: 10Gbit}
  nas-st: {ends: [nas.st, st-sw], rate: 10Gbit}
stack:
  ${stack}
  corosync: {links: [{over: ring}]}
  ${STORES[kind][1]}
traffic: {migration: {over: st}}
services:
  vm1..3:
    server: n1..3
    memory: 8GiB
    storage: '${STORES[kind][0]}'
    highlyAvailable: true
    network: vmbr0
    users: lan-sw
${kind === 'zfs' ? '    replication: {to: [n1..3], every: 15min}\n' : ''}`;

export const WITH_BMC = 'preset: rhel-ha\n  fencing: {agent: fence_ipmilan, at: ring-sw}';
