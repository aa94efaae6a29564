/** Three nodes with Ceph on a bond, before and after corosync gets a link of its own. All four designs are ready. */

const design = (links: string, bond: string, switches: string): string => `schemaVersion: 1
name: office
servers:
  pve1..3:
    resources: {cpuCores: 16, memory: 128GiB}
    interfaces:
      eno1: {}
      eno2: {}
      eno3: {address: 10.0.0.$n/24}
      bond0: {kind: bond, ports: [eno1, eno2], mode: ${bond}}
      vmbr0: {kind: bridge, ports: [bond0], address: 192.168.1.1$n/24}
switches: {switch1..2: {${switches}}, switch3: {}}
cables:
  pve1..3-lan: {ends: [pve$n.eno1, switch1], rate: 10Gbit}
  pve1..3-spare: {ends: [pve$n.eno2, switch2], rate: 10Gbit}
  trunk: {ends: [switch1, switch2], rate: 10Gbit}
  pve1..3-ring: {ends: [pve$n.eno3, switch3], rate: 1Gbit}
stack:
  preset: proxmox-ve-9
  corosync: {links: [${links}]}
  ceph: {over: vmbr0, monitors: [pve1..3], osds: {pve1..3: 2}}
services:
  vm1..6: {server: pve1..3, memory: 8GiB, highlyAvailable: true, storage: ceph}
requirements: {purpose: company-ha}
`;

const edit = (bond: string, switches = '') => ({
	oneLink: design('{over: vmbr0}', bond, switches),
	twoLinks: design('{over: eno3}, {over: vmbr0}', bond, switches),
});

/** This bond does not notice a cable that fails in one direction. With one link, the node's reset makes up for that. */
export const ACTIVE_BACKUP_OFFICE = edit('active-backup');

export const LACP_OFFICE = edit('802.3ad, lacpRate: fast', 'mlag: lan, keepalive: true');
