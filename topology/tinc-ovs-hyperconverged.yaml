# yaml-language-server: $schema=./design.schema.json
#
# Three rented servers joined by two tinc meshes, with Open vSwitch over GRE for the guests and Ceph for the disks.
#
# An example from 2019 on three dedicated servers of one hosting company without a private network; each has an i7-4770
# (8 threads), 32 GB, one interface of 1 Gbit/s and two disks, one of them for Ceph.
# The tinc network `admin` (port 655) carries Proxmox VE
# and Ceph, `ovs` (port 656) the guests’ traffic: an Open vSwitch bridge on every server, joined by GRE ports to both
# others, with a spanning tree because three tunnels form a loop. Every server connects to the two others, so that
# traffic goes through the third when a link dies. The pair of firewalls between the guests and the internet is in
# tinc-ovs-failover-address.
#
# Taking corosync out of the tunnel is not enough. It still shares the one gigabit port with Ceph, and only the speed
# of tinc keeps a rebuild from filling that port. That speed is an estimate, and no limit that anybody has set.
#
# Given: the servers, both tinc networks, the bridges, the spanning tree, three monitors and one OSD a server with
# three copies. Everything under `assumptions` was not.
schemaVersion: 2
name: tinc-ovs-hyperconverged
title: Three rented servers with a tinc mesh, Open vSwitch over GRE, and Ceph
builtBy: An administrator, Proxmox VE 6 and Ceph, 2019

assumptions:
  - The public addresses are documentation addresses (RFC 5737).
  - All three servers stand in one data centre of the hoster.
  - The uplinks lose no packets.
  - Proxmox VE 6 has its last packages, so corosync’s token timeout is 3 s.
  - tinc with its own ping times, an interval of 60 s and a timeout of 5 s.
  - The spanning tree is RSTP, and the GRE tunnels have no BFD.
  - Each server runs one third of the guests; together they need two thirds of three servers.

sites:
  dc: {title: The hoster’s data centre}

providers:
  hoster: {preset: routed, title: The hosting company’s network}

servers:
  node1:
    title: First server
    site: dc
    nodeid: 1
    resources: {cpuCores: 8, memory: 32GiB, disk: 2000GiB}
    interfaces:
      eth0: {address: 198.51.100.10/24, gateway: 198.51.100.1}
      vmbr1:
        {
          kind: bridge,
          implementation: openvswitch,
          ports: [gre12, gre13],
          spanningTree: rstp,
          address: 10.10.0.1/16,
        }
  node2:
    title: Second server
    site: dc
    nodeid: 2
    resources: {cpuCores: 8, memory: 32GiB, disk: 2000GiB}
    interfaces:
      eth0: {address: 203.0.113.20/24, gateway: 203.0.113.1}
      vmbr1:
        {
          kind: bridge,
          implementation: openvswitch,
          ports: [gre12, gre23],
          spanningTree: rstp,
          address: 10.10.0.2/16,
        }
  node3:
    title: Third server
    site: dc
    nodeid: 3
    resources: {cpuCores: 8, memory: 32GiB, disk: 2000GiB}
    interfaces:
      eth0: {address: 192.0.2.30/24, gateway: 192.0.2.1}
      vmbr1:
        {
          kind: bridge,
          implementation: openvswitch,
          ports: [gre13, gre23],
          spanningTree: rstp,
          address: 10.10.0.3/16,
        }

uplinks:
  uplink1: {from: node1.eth0, to: hoster, rate: 1Gbit}
  uplink2: {from: node2.eth0, to: hoster, rate: 1Gbit}
  uplink3: {from: node3.eth0, to: hoster, rate: 1Gbit}

overlays:
  admin:
    kind: tinc
    title: Proxmox VE and Ceph
    members: [node1, node2, node3]
    port: 655
    device: tap0
    subnet: 10.1.0.0/24
    addresses: {node1: 10.1.0.1, node2: 10.1.0.2, node3: 10.1.0.3}
  ovs:
    kind: tinc
    title: Between the Open vSwitch bridges
    members: [node1, node2, node3]
    port: 656
    device: tap1
    subnet: 10.2.0.0/24
    addresses: {node1: 10.2.0.1, node2: 10.2.0.2, node3: 10.2.0.3}
  gre12: {kind: gre, between: [node1, node2], underlay: tap1, device: gre12}
  gre13: {kind: gre, between: [node1, node3], underlay: tap1, device: gre13}
  gre23: {kind: gre, between: [node2, node3], underlay: tap1, device: gre23}

stack:
  preset: proxmox-ve-6
  corosync:
    links:
      - {over: admin}
  ceph:
    monitors: [node1, node2, node3]
    over: admin
    osds: {node1: 1, node2: 1, node3: 1}
    size: 3
    min_size: 2

services:
  half-of-node1:
    {
      server: node1,
      cpuCores: 2,
      memory: 8GiB,
      disk: 200GiB,
      storage: ceph,
      highlyAvailable: true,
      network: vmbr1,
    }
  other-half-of-node1:
    {
      server: node1,
      cpuCores: 2,
      memory: 8GiB,
      disk: 200GiB,
      storage: ceph,
      highlyAvailable: true,
      network: vmbr1,
    }
  half-of-node2:
    {
      server: node2,
      cpuCores: 2,
      memory: 8GiB,
      disk: 200GiB,
      storage: ceph,
      highlyAvailable: true,
      network: vmbr1,
    }
  other-half-of-node2:
    {
      server: node2,
      cpuCores: 2,
      memory: 8GiB,
      disk: 200GiB,
      storage: ceph,
      highlyAvailable: true,
      network: vmbr1,
    }
  half-of-node3:
    {
      server: node3,
      cpuCores: 2,
      memory: 8GiB,
      disk: 200GiB,
      storage: ceph,
      highlyAvailable: true,
      network: vmbr1,
    }
  other-half-of-node3:
    {
      server: node3,
      cpuCores: 2,
      memory: 8GiB,
      disk: 200GiB,
      storage: ceph,
      highlyAvailable: true,
      network: vmbr1,
    }

requirements:
  # Through the tunnel, round trips may miss 2 ms, so only the limit of Proxmox VE applies.
  profile: pve-current
