# yaml-language-server: $schema=../design.schema.json
#
# Five nodes with two corosync links, Ceph and 80 HA guests on LACP bonds to an MLAG pair, and a backup server. The prices are examples.
#
# ready: it survives the loss of any node, switch or cable, and the guests run on or restart on another node.
schemaVersion: 2
name: company
title: Ceph on an MLAG pair

servers:
  node1..5: # five nodes; $n is the number of each
    price: 14500 EUR
    resources: {cpuCores: 48, memory: 288GB, disk: 24TB}
    interfaces:
      eth0: {address: 10.1.0.$n/24}
      eth1: {address: 10.2.0.$n/24}
      eth2..5: {}
      bond0: {kind: bond, ports: [eth2, eth3], mode: 802.3ad, lacpRate: fast, address: 10.3.0.$n/24}
      bond1: {kind: bond, ports: [eth4, eth5], mode: 802.3ad, lacpRate: fast}
      vmbr0: {kind: bridge, ports: [bond1], address: 10.0.0.$n/24} # guests and management
  backup: {role: bystander, price: 6000 EUR, interfaces: {eth0: {address: 10.0.0.20/24}}}

switches:
  switch1: {mlag: core, keepalive: true, price: 5900 EUR}
  switch2: {mlag: core, keepalive: true, price: 5900 EUR}

cables:
  # Each subnet has its own VLAN: Linux answers ARP on any NIC, so Ceph could otherwise end up on a corosync port.
  node1..5-ring1: {ends: [node$n.eth0, switch1], vlans: {untagged: 11}, price: 10 EUR}
  node1..5-ring2: {ends: [node$n.eth1, switch2], vlans: {untagged: 12}, price: 10 EUR}
  node1..5-ceph1: {ends: [node$n.eth2, switch1], rate: 25Gbit, vlans: {untagged: 13}, price: 40 EUR}
  node1..5-ceph2: {ends: [node$n.eth3, switch2], rate: 25Gbit, vlans: {untagged: 13}, price: 40 EUR}
  node1..5-guests1: {ends: [node$n.eth4, switch1], rate: 10Gbit, vlans: {untagged: 1}, price: 30 EUR}
  node1..5-guests2: {ends: [node$n.eth5, switch2], rate: 10Gbit, vlans: {untagged: 1}, price: 30 EUR}
  backup-lan: {ends: [backup.eth0, switch1], rate: 10Gbit, vlans: {untagged: 1}, price: 30 EUR}
  peer1..2: {ends: [switch1, switch2], rate: 100Gbit, lag: peer, price: 90 EUR}

stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}, {over: eth1}]}
  ceph:
    monitors: [node1..5]
    over: bond0
    osds: {node1..5: 4}

services:
  vm1..80:
    server: node1..5 # in turn
    storage: ceph
    highlyAvailable: true
    cpuCores: 4
    memory: 8GB
    disk: 100GB
    network: vmbr0
    users: [switch1, switch2]

traffic: {migration: {over: vmbr0}, backup: {to: backup, every: 1d}}

requirements: {purpose: company-ha}
