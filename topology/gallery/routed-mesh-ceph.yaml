# yaml-language-server: $schema=../design.schema.json
#
# Three nodes with Ceph, cabled to each other without a switch; FRR finds the way over the third node.
#
# ready: Ceph survives the loss of any node or cable, but users reach the nodes over one switch, which a home allows.
schemaVersion: 2
name: routed-mesh-ceph
title: Three nodes with Ceph over a routed mesh of cables

servers:
  pve1:
    interfaces:
      eth0: {address: 10.1.0.1/24}
      eth1: {mtu: 9000}
      eth2: {mtu: 9000}
  pve2:
    interfaces:
      eth0: {address: 10.1.0.2/24}
      eth1: {mtu: 9000}
      eth2: {mtu: 9000}
  pve3:
    interfaces:
      eth0: {address: 10.1.0.3/24}
      eth1: {mtu: 9000}
      eth2: {mtu: 9000}

switches:
  switch1: {}

cables:
  pve1-switch1: {ends: [pve1.eth0, switch1]}
  pve2-switch1: {ends: [pve2.eth0, switch1]}
  pve3-switch1: {ends: [pve3.eth0, switch1]}
  pve1-pve2: {ends: [pve1.eth1, pve2.eth1], rate: 25Gbit}
  pve2-pve3: {ends: [pve2.eth2, pve3.eth1], rate: 25Gbit}
  pve3-pve1: {ends: [pve3.eth2, pve1.eth2], rate: 25Gbit}

stack:
  preset: proxmox-ve-9
  routing:
    protocol: openfabric
    over: [eth1, eth2]
    addresses: {pve1: 10.15.15.1, pve2: 10.15.15.2, pve3: 10.15.15.3}
    helloInterval: 1s
    helloMultiplier: 3
  corosync: {links: [{over: eth0}, {over: lo}]}
  ceph: {monitors: [pve1, pve2, pve3], over: lo, osds: {pve1: 4, pve2: 4, pve3: 4}}

services:
  web: {server: pve1, storage: ceph, highlyAvailable: true}
  database: {server: pve2, storage: ceph, highlyAvailable: true}

requirements: {purpose: home-ha}
