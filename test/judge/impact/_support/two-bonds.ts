/** Three nodes with two bonds each, across two switches. One bond carries the guests, and both carry corosync. */
export const twoBonds = ({
	bond = 'mode: active-backup',
	switches = '',
} = {}): string => `schemaVersion: 2
name: two-bonds
servers:
  pve1..3:
    interfaces:
      eth0..3: {}
      bond0: {kind: bond, ports: [eth0, eth1], ${bond}, address: 10.1.0.$n/24}
      bond1: {kind: bond, ports: [eth2, eth3], ${bond}, address: 10.2.0.$n/24}
switches: {switch1..2: {${switches}}}
cables:
  pve1..3-ring1: {ends: [pve$n.eth0, switch1], vlans: {untagged: 11}}
  pve1..3-ring2: {ends: [pve$n.eth1, switch2], vlans: {untagged: 11}}
  pve1..3-lan1: {ends: [pve$n.eth2, switch1], rate: 10Gbit, vlans: {untagged: 1}}
  pve1..3-lan2: {ends: [pve$n.eth3, switch2], rate: 10Gbit, vlans: {untagged: 1}}
  trunk1..2: {ends: [switch1, switch2], rate: 10Gbit, lag: trunk, lacpRate: fast}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: bond0}, {over: bond1}]}
services:
  vm1..3:
    server: pve1..3
    highlyAvailable: true
    replication: {to: [pve1..3]}
    network: bond1
    users: [switch1, switch2]
traffic: {migration: {over: bond1}}
requirements: {purpose: company-ha}
`;
