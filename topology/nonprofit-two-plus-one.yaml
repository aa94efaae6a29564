# yaml-language-server: $schema=./design.schema.json
#
# Two hypervisors and a third vote, joined by a ring of three cables that a spanning tree keeps open.
#
# An example: a nonprofit hosting association in 2020–2021: Troll and Orval run the virtual machines and hold two disks
# each, Comptoir has neither and is the third vote of corosync and of the Ceph monitors. A 10 Gbit/s fibre joins Troll
# and Orval, a copper cable is its reserve, and Comptoir has a copper cable to each. One Open vSwitch bridge a node
# with RSTP, so that the reserve is blocked while the fibre works; VLAN 20 carries the private traffic. A second bridge is the way
# out, with one cable from each hypervisor to the modem.
#
# Given: the servers, cables, the bridge and its protocol, VLAN 20, and the goal that any one cable can be pulled
# while the cluster goes on. Everything under `assumptions` was not.
schemaVersion: 2
name: nonprofit-two-plus-one
title: Two hypervisors, a third vote, and RSTP over fibre and copper
builtBy: A nonprofit hosting association, 2020–2021

assumptions:
  - All three servers stand in one room.
  - Proxmox VE 6 or newer, so corosync over knet, with one link in VLAN 20.
  - 10.20.0.0/24 in VLAN 20 for corosync and Ceph.
  - Guests are bridged to vmbr1, and no router takes them over the fibre when a cable to the modem is pulled.
  - The association accepts that it has only one modem.
  - Troll has the lower bridge priority, so that it is the root and the fibre carries its traffic.
  - text: Two copies of every object, as only two hosts hold data, and Ceph’s own min_size for them, which is 1.
    checks: [ceph-keeps-two-copies]
  - The report of one host marks the other’s OSDs down; with Ceph’s default of two, writes would block for 15 minutes or more.
  - 1 Gbit/s on copper.
  - 8 cores, 64 GiB of memory and 4 TiB of disk in each of the two hypervisors, filled so that either can carry both.

sites:
  room: {title: The association’s room}

servers:
  troll:
    title: First hypervisor, two disks
    site: room
    nodeid: 1
    resources: {cpuCores: 8, memory: 64GiB, disk: 4096GiB}
    interfaces:
      fibre: {}
      copper: {}
      third: {}
      out: {}
      vmbr0:
        kind: bridge
        implementation: openvswitch
        ports: [fibre, copper, third]
        spanningTree: rstp
        priority: 4096
      vlan20: {kind: vlan, of: vmbr0, tag: 20, address: 10.20.0.1/24}
      vmbr1: {kind: bridge, implementation: openvswitch, ports: [out]}
  orval:
    title: Second hypervisor, two disks
    site: room
    nodeid: 2
    resources: {cpuCores: 8, memory: 64GiB, disk: 4096GiB}
    interfaces:
      fibre: {}
      copper: {}
      third: {}
      out: {}
      vmbr0:
        kind: bridge
        implementation: openvswitch
        ports: [fibre, copper, third]
        spanningTree: rstp
        priority: 8192
      vlan20: {kind: vlan, of: vmbr0, tag: 20, address: 10.20.0.2/24}
      vmbr1: {kind: bridge, implementation: openvswitch, ports: [out]}
  comptoir:
    title: Third vote, no disks and no guests
    site: room
    nodeid: 3
    interfaces:
      troll: {}
      orval: {}
      vmbr0:
        kind: bridge
        implementation: openvswitch
        ports: [troll, orval]
        spanningTree: rstp
      vlan20: {kind: vlan, of: vmbr0, tag: 20, address: 10.20.0.3/24}

switches:
  modem: {title: The modem, site: room}

cables:
  fibre: {ends: [troll.fibre, orval.fibre], rate: 10Gbit}
  copper: {ends: [troll.copper, orval.copper], rate: 1Gbit}
  troll-comptoir: {ends: [troll.third, comptoir.troll], rate: 1Gbit}
  orval-comptoir: {ends: [orval.third, comptoir.orval], rate: 1Gbit}
  troll-modem: {ends: [troll.out, modem], rate: 1Gbit}
  orval-modem: {ends: [orval.out, modem], rate: 1Gbit}

stack:
  preset: proxmox-ve-9
  corosync:
    links:
      - {over: vlan20}
  ceph:
    monitors: [troll, orval, comptoir]
    over: vlan20
    osds: {troll: 2, orval: 2}
    size: 2
    min_size: 1
    mon_osd_min_down_reporters: 1

services:
  machines-of-troll:
    title: The virtual machines on Troll
    server: troll
    cpuCores: 4
    memory: 26GiB
    disk: 1024GiB
    storage: ceph
    highlyAvailable: true
    group: [troll, orval]
    network: vmbr1
    users: modem
  machines-of-orval:
    title: The virtual machines on Orval
    server: orval
    cpuCores: 4
    memory: 26GiB
    disk: 1024GiB
    storage: ceph
    highlyAvailable: true
    group: [troll, orval]
    network: vmbr1
    users: modem

requirements:
  accept: {"switch:modem": There is one line to the internet.}
