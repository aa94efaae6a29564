/** Three KVM hosts without a cluster, with six guests on Gluster. */
export function leasedDesign({pingS = 42, ioTimeoutS = 10, isHa = false, hasLeases = true} = {}) {
	const leases = `sanlock: {hosts: {kvm1: 1, kvm2: 2, kvm3: 3}, storage: 'gluster:vms', io_timeout: ${ioTimeoutS}}`;
	return `schemaVersion: 2
name: leased
servers:
  kvm1..3:
    resources: {memory: 64GiB}
    interfaces:
      eth0: {}
      eth1: {}
      bond0: {kind: bond, ports: [eth0, eth1], mode: active-backup}
      br0: {kind: bridge, ports: [bond0], address: 10.4.0.$n/24}
switches: {sw1: {}, sw2: {}}
cables:
  peer: {ends: [sw1, sw2], rate: 10Gbit}
  a1..3: {ends: [kvm$n.eth0, sw1], rate: 10Gbit}
  b1..3: {ends: [kvm$n.eth1, sw2], rate: 10Gbit}
stack:
  preset: none
  gluster: {over: br0, volumes: {vms: {bricks: [kvm1..3], options: {network.ping-timeout: ${pingS}}}}}
  ${hasLeases ? leases : ''}
services:
  vm1..6: {server: kvm1..3, memory: 8GiB, storage: 'gluster:vms', highlyAvailable: ${isHa}}
requirements: {purpose: company}
`;
}
