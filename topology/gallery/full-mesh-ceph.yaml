# yaml-language-server: $schema=../design.schema.json
#
# Three nodes with Ceph and no fast switch: a cable from each to each, bridged, with spanning tree against the loop.
#
# ready: Ceph survives the loss of any node or cable, but users reach the nodes over one switch, which a home allows.
schemaVersion: 2
name: full-mesh-ceph
title: Three nodes with Ceph over a full mesh of cables

servers:
  pve1:
    interfaces:
      eth0: {address: 10.1.0.1/24}
      eth1: {}
      eth2: {}
      br0: {kind: bridge, implementation: openvswitch, ports: [eth1, eth2], spanningTree: rstp, address: 10.2.0.1/24}
  pve2:
    interfaces:
      eth0: {address: 10.1.0.2/24}
      eth1: {}
      eth2: {}
      br0: {kind: bridge, implementation: openvswitch, ports: [eth1, eth2], spanningTree: rstp, address: 10.2.0.2/24}
  pve3:
    interfaces:
      eth0: {address: 10.1.0.3/24}
      eth1: {}
      eth2: {}
      br0: {kind: bridge, implementation: openvswitch, ports: [eth1, eth2], spanningTree: rstp, address: 10.2.0.3/24}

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
  corosync: {links: [{over: eth0}, {over: br0}]}
  ceph: {monitors: [pve1, pve2, pve3], over: br0, osds: {pve1: 4, pve2: 4, pve3: 4}}

services:
  web: {server: pve1, storage: ceph, highlyAvailable: true}
  database: {server: pve2, storage: ceph, highlyAvailable: true}

requirements: {purpose: home-ha}
