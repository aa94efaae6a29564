schemaVersion: 2
name: cluster
title: Six Ceph nodes

unconfirmed:
  - {
      kind: guessed,
      assumption: cable-rate,
      text: How fast is the network for guests and storage? 25Gbit is assumed.,
    }

power:
  ups1: {}
  ups2: {}

servers:
  node1..6:
    resources: {cpuCores: 16, memory: 128GiB, disk: 5000GiB}
    power: [ups1, ups2]
    interfaces:
      eth0: {address: 10.1.0.11..16/24}
      eth1: {address: 10.2.0.11..16/24}
      eth2: {}
      eth3: {}
      bond0:
        {kind: bond, ports: [eth2, eth3], mode: 802.3ad, lacpRate: fast, address: 10.3.0.11..16/24}
      eth4: {}
      eth5: {}
      bond1: {kind: bond, ports: [eth4, eth5], mode: 802.3ad, lacpRate: fast}
      vmbr0: {kind: bridge, ports: [bond1], address: 10.0.0.11..16/24, gateway: 10.0.0.1}
  arbiter:
    power: ups2
    role: arbiter
    interfaces:
      eth0: {address: 10.0.0.90/24, gateway: 10.0.0.1}
  backup:
    power: [ups1, ups2]
    role: bystander
    interfaces:
      eth4: {}
      eth5: {}
      bond1:
        {
          kind: bond,
          ports: [eth4, eth5],
          mode: 802.3ad,
          lacpRate: fast,
          address: 10.0.0.110/24,
          gateway: 10.0.0.1,
        }

switches:
  switch1: {power: ups1, mlag: core-pair, keepalive: true}
  switch2: {power: ups2, mlag: core-pair, keepalive: true}

cables:
  node1..6-ring1: {ends: [node$n.eth0, switch1], rate: 1Gbit, vlans: {untagged: 11}}
  node1..6-ring2: {ends: [node$n.eth1, switch2], rate: 1Gbit, vlans: {untagged: 12}}
  node1..6-storage1: {ends: [node$n.eth2, switch1], rate: 25Gbit, vlans: {untagged: 13}}
  node1..6-storage2: {ends: [node$n.eth3, switch2], rate: 25Gbit, vlans: {untagged: 13}}
  node1..6-guests1: {ends: [node$n.eth4, switch1], rate: 25Gbit, vlans: {untagged: 1}}
  node1..6-guests2: {ends: [node$n.eth5, switch2], rate: 25Gbit, vlans: {untagged: 1}}
  backup-lan1: {ends: [backup.eth4, switch1], rate: 25Gbit, vlans: {untagged: 1}}
  backup-lan2: {ends: [backup.eth5, switch2], rate: 25Gbit, vlans: {untagged: 1}}
  peer1: {ends: [switch1, switch2], rate: 25Gbit, lag: peer}
  peer2: {ends: [switch1, switch2], rate: 25Gbit, lag: peer}
  arbiter-lan: {ends: [arbiter.eth0, switch2], rate: 1Gbit, vlans: {untagged: 1}}

stack:
  preset: proxmox-ve-9
  corosync:
    links:
      - {over: eth0}
      - {over: eth1}
    quorum:
      device:
        net: {host: arbiter}
  ceph:
    monitors: [node1..5]
    over: bond0
    osds: {node1..6: 2}

services:
  guest1..60:
    server: node1..6
    storage: ceph
    highlyAvailable: true
    cpuCores: 2
    memory: 8GiB
    disk: 100GiB
    network: vmbr0
    users: [switch1, switch2]

traffic:
  backup: {to: backup, every: 1d}

requirements:
  purpose: company-ha
