# The studio’s first example: small enough to be understood at a glance, and one cable away from trouble.
schemaVersion: 2
name: three-servers
title: Three nodes and one switch

servers:
  node1: {nodeid: 1, interfaces: {eth0: {address: 10.0.0.1/24}}}
  node2: {nodeid: 2, interfaces: {eth0: {address: 10.0.0.2/24}}}
  node3: {nodeid: 3, interfaces: {eth0: {address: 10.0.0.3/24}}}

switches:
  switch1: {}

cables:
  node1-switch1: {ends: [node1.eth0, switch1], rate: 10Gbit}
  node2-switch1: {ends: [node2.eth0, switch1], rate: 10Gbit}
  node3-switch1: {ends: [node3.eth0, switch1], rate: 10Gbit}

stack:
  preset: proxmox-ve-9
  haFencing: true
  corosync:
    links:
      - {over: eth0}
  ceph:
    monitors: [node1, node2, node3]
    over: eth0
    osds: {node1: 1, node2: 1, node3: 1}

services:
  web: {server: node1, storage: ceph, highlyAvailable: true}
  mail: {server: node2, storage: ceph, highlyAvailable: true}
  shop: {server: node3, storage: ceph, highlyAvailable: true}
  files: {server: node3, storage: ceph, highlyAvailable: true}

requirements: {purpose: company-ha}
