# yaml-language-server: $schema=./design.schema.json
#
# The same three servers with the pair of firewalls that shares an address by CARP.
#
# A variant of tinc-ovs-hyperconverged, with what its builder put before the machines: two pfSense firewalls, on the first
# and on the second server, whose address in the guests’ network belongs to one of them at a time. CARP asks nobody: who
# no longer hears the other takes the address, also where the other is well and only the way between them is cut.
#
# Given: the pair and CARP. The rest is as in tinc-ovs-hyperconverged, or stands under `assumptions`.
schemaVersion: 2
name: tinc-ovs-failover-address
title: Three rented servers with a tinc mesh, and a firewall pair that shares an address
builtBy: An administrator, Proxmox VE 5 and Ceph, 2019

assumptions:
  - The public addresses are documentation addresses (RFC 5737).
  - All three servers stand in one data centre of the hoster.
  - The uplinks lose no packets.
  - Proxmox VE 6 has its last packages, so corosync’s token timeout is 3 s.
  - tinc with its own ping times, an interval of 60 s and a timeout of 5 s.
  - The spanning tree is RSTP, and the GRE tunnels have no BFD.
  - The firewalls speak CARP as ucarp does, every second, and the first one is the better one.
  - Their shared address is the guests’ gateway, and the provider’s failover address follows it at once.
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

addresses:
  gateway:
    kind: ucarp
    address: 10.10.255.1/16
    over: vmbr1
    holders: {node1: {advskew: 0}, node2: {advskew: 100}}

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
      users: hoster,
      gateway: gateway,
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
      users: hoster,
      gateway: gateway,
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
      users: hoster,
      gateway: gateway,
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
      users: hoster,
      gateway: gateway,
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
      users: hoster,
      gateway: gateway,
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
      users: hoster,
      gateway: gateway,
    }

requirements:
  # Through the tunnel, round trips may miss 2 ms, so only the limit of Proxmox VE applies.
  profile: pve-current
