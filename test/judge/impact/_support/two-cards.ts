type Ports = readonly [string, string, string, string];

const ON_ONE_CARD_EACH: Ports = ['ens1f0', 'ens1f1', 'ens2f0', 'ens2f1'];

/** Three nodes with Ceph. The first two of `ports` are the guests' bond, and the others that of Ceph. */
export function twoCards({ports = ON_ONE_CARD_EACH, cephRate = '25Gbit', more = ''} = {}): string {
	const [lanA, lanB, cephA, cephB] = ports;
	return `schemaVersion: 2
name: two-cards
servers:
  n1..3:
    resources: {cpuCores: 16, memory: 256GiB}
    interfaces:
${ports
	.toSorted()
	.map(port => `      ${port}: {}`)
	.join('\n')}
      bond0: {kind: bond, ports: [${lanA}, ${lanB}], mode: 802.3ad, lacpRate: fast}
      bond1: {kind: bond, ports: [${cephA}, ${cephB}], mode: 802.3ad, lacpRate: fast, address: 10.0.2.1$n/24}
      vmbr0: {kind: bridge, ports: [bond0], address: 10.0.0.1$n/24}
      eno1: {address: 10.0.1.1$n/24}
switches: {a: {mlag: core}, b: {mlag: core}, c: {}}
cables:
  peer1..2: {ends: [a, b], rate: 25Gbit, lag: peer}
  n1..3-a: {ends: [n$n.${lanA}, a], rate: 25Gbit}
  n1..3-b: {ends: [n$n.${lanB}, b], rate: 25Gbit}
  n1..3-sa: {ends: [n$n.${cephA}, a], rate: ${cephRate}}
  n1..3-sb: {ends: [n$n.${cephB}, b], rate: ${cephRate}}
  n1..3-c: {ends: [n$n.eno1, c], rate: 1Gbit}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eno1}, {over: vmbr0}]}
  ceph: {over: bond1, monitors: [n1..3], osds: {n1..3: 4}}
services:
  vm1..9: {server: n1..3, memory: 8GiB, network: vmbr0, highlyAvailable: true, storage: ceph}
requirements: {purpose: company-ha}
${more}`;
}
