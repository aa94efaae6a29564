/** What a company's design has at once: bonds, VLANs, a routed mesh for Ceph, a tap for corosync's second link, and 80 guests behind a firewall. */
export const COMPANY_LAB = `schemaVersion: 2
name: company-lab
providers: {internet: {preset: internet}}
servers:
  pve1..3:
    resources: {cpuCores: 32, memory: 384GiB, disk: 15TB}
    interfaces:
      eth0: {}
      eth1: {}
      bond0: {kind: bond, ports: [eth0, eth1], mode: active-backup}
      bond0.10: {kind: vlan, of: bond0, tag: 10, address: 198.18.0.$n/24}
      bond0.20: {kind: vlan, of: bond0, tag: 20}
      bond0.30: {kind: vlan, of: bond0, tag: 30}
      vmbr0: {kind: bridge, ports: [bond0.20], address: 10.0.0.1$n/24, gateway: 10.0.0.1}
      vmbr1: {kind: bridge, ports: [bond0.30]}
      eth2: {}
      eth3: {}
  fw:
    role: firewall
    interfaces:
      eth0: {address: 10.0.0.1/24}
      eth1: {address: 10.30.0.1/24}
      wan: {address: 198.19.0.2/29, gateway: 198.19.0.1}
switches: {core1: {}, core2: {}}
cables:
  pve1..3-a: {ends: [pve$n.eth0, core1], rate: 10Gbit, vlans: {tagged: [10, 20, 30]}}
  pve1..3-b: {ends: [pve$n.eth1, core2], rate: 10Gbit, vlans: {tagged: [10, 20, 30]}}
  trunk: {ends: [core1, core2], rate: 10Gbit, vlans: {tagged: [10, 20, 30]}}
  fw-office: {ends: [fw.eth0, core1], vlans: {untagged: 20}}
  fw-dmz: {ends: [fw.eth1, core1], vlans: {untagged: 30}}
  mesh12: {ends: [pve1.eth2, pve2.eth3], rate: 25Gbit}
  mesh23: {ends: [pve2.eth2, pve3.eth3], rate: 25Gbit}
  mesh31: {ends: [pve3.eth2, pve1.eth3], rate: 25Gbit}
uplinks:
  line: {from: fw.wan, to: internet}
overlays:
  vpn: {kind: tinc, members: [pve1..3], underlay: vmbr0, subnet: 10.9.0.0/24, addresses: {pve1..3: 10.9.0.$n}}
stack:
  preset: proxmox-ve-8
  routing:
    protocol: openfabric
    over: [eth2, eth3]
    addresses: {pve1: 10.15.15.1, pve2: 10.15.15.2, pve3: 10.15.15.3}
    helloInterval: 1s
    helloMultiplier: 3
  corosync:
    links: [{over: bond0.10}, {over: vpn}]
  ceph: {over: lo, monitors: [pve1..3], osds: {pve1..3: 4}}
services:
  office1..60: {server: pve1..3, network: vmbr0, users: internet, gateway: fw, storage: ceph, highlyAvailable: true}
  web1..20: {server: pve1..3, network: vmbr1, users: internet, gateway: fw, storage: ceph, highlyAvailable: true}
requirements: {purpose: home-ha}
`;
