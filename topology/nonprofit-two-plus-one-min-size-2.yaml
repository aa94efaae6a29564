# yaml-language-server: $schema=./design.schema.json
#
# The two hypervisors and their third vote, with Ceph’s min_size at 2.
#
# A variant of nonprofit-two-plus-one, which goes on writing to a single copy when one of its two data hosts is down.
# Here nothing is written to a single copy, and so nothing at all while either host is down.
schemaVersion: 2
name: nonprofit-two-plus-one-min-size-2
title: Two hypervisors and a third vote, where both copies are needed
builtBy: Nobody yet; the association’s cluster with one setting changed

assumptions:
  - All three servers stand in one room.
  - Proxmox VE 6 or newer, so corosync over knet, with one link in VLAN 20.
  - 10.20.0.0/24 in VLAN 20 for corosync and Ceph.
  - Guests are bridged to vmbr1, and no router takes them over the fibre when a cable to the modem is pulled.
  - The association accepts that it has only one modem.
  - Troll has the lower bridge priority, so that it is the root and the fibre carries its traffic.
  - Two copies of every object, as only two hosts hold data, and both have to take a write.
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
    min_size: 2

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
