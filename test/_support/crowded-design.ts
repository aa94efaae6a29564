/** Three nodes with many small HA guests on a NAS. */
export const crowdedDesign = (
	release: number,
	guests: number,
	workers = 4,
): string => `schemaVersion: 2
name: crowded
servers:
  n1..3: {interfaces: {eth0: {address: 10.0.0.$n/24}, eth1: {address: 10.1.0.$n/24}}}
  nas: {role: bystander, interfaces: {eth0: {address: 10.0.0.9/24}}}
switches: {lan: {}, ring: {}}
cables:
  lan1..3: {ends: [n$n.eth0, lan]}
  ring1..3: {ends: [n$n.eth1, ring]}
  nas: {ends: [nas.eth0, lan]}
stack:
  preset: proxmox-ve-${release}
  corosync: {links: [{over: eth1}, {over: eth0}]}
  nfs: {vms: {server: nas, clients: [n1..3], over: eth0}}
services:
  vm1..${guests}: {server: n1..3, storage: 'nfs:vms', highlyAvailable: true}
traffic: {migration: {workers: ${workers}}}
requirements: {purpose: home-ha, accept: {'server:nas': It is the only one.}}
`;
