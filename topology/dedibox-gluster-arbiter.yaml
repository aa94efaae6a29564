# yaml-language-server: $schema=./design.schema.json
#
# The two rented hypervisors with GlusterFS, and a third server that votes.
#
# A variant of dedibox-gluster, whose two copies may be written apart. The arbiter brick of every volume lies on a small
# third server in the private network; it holds names and no data, and only a majority of the bricks takes a write. The
# private network itself is still there only once: without it nobody writes, instead of both sides.
schemaVersion: 2
name: dedibox-gluster-arbiter
title: Two rented hypervisors and an arbiter for GlusterFS over a private network
builtBy: Nobody yet; the cluster of 2013 with a third brick that holds names only

assumptions:
  - The public addresses are documentation addresses (RFC 5737).
  - Both servers stand in one data centre of the hoster.
  - Neither network loses packets.
  - The private network with its option of 1 Gbit/s.
  - GlusterFS’s own choice of quorum for three bricks, which is the majority.
  - The arbiter is a small server of the same hoster; it has no disk worth mentioning and runs no guests.
  - Half of each server’s guests are on br-wan, with failover addresses that their own server answers for. The others are on br-lan.
  - 8 cores, 64 GiB and 2 TiB in each server, just under half of it used.

sites:
  dc: {title: The hoster’s data centre}

providers:
  public: {preset: routed, title: The hosting company’s public network}
  rpn: {preset: online-rpn, title: The private network}

servers:
  dedi1:
    title: First hypervisor
    site: dc
    resources: {cpuCores: 8, memory: 64GiB, disk: 2000GiB}
    interfaces:
      eth0: {address: 198.51.100.10/24, gateway: 198.51.100.1}
      eth1: {address: 10.90.0.1/24, mtu: 9000}
      br-lan: {kind: bridge, ports: [taplan], address: 10.91.0.1/24}
      br-wan: {kind: bridge, ports: [tapwan], address: 10.92.0.1/24}
  dedi2:
    title: Second hypervisor
    site: dc
    resources: {cpuCores: 8, memory: 64GiB, disk: 2000GiB}
    interfaces:
      eth0: {address: 203.0.113.20/24, gateway: 203.0.113.1}
      eth1: {address: 10.90.0.2/24, mtu: 9000}
      br-lan: {kind: bridge, ports: [taplan], address: 10.91.0.2/24}
      br-wan: {kind: bridge, ports: [tapwan], address: 10.92.0.2/24}
  witness:
    title: The arbiter
    site: dc
    interfaces:
      eth0: {address: 192.0.2.30/24, gateway: 192.0.2.1}
      eth1: {address: 10.90.0.3/24, mtu: 9000}

uplinks:
  public1: {from: dedi1.eth0, to: public, rate: 1Gbit}
  public3: {from: witness.eth0, to: public, rate: 1Gbit}
  public2: {from: dedi2.eth0, to: public, rate: 1Gbit}
  rpn1: {from: dedi1.eth1, to: rpn, rate: 1Gbit, mtu: 9000}
  rpn2: {from: dedi2.eth1, to: rpn, rate: 1Gbit, mtu: 9000}
  rpn3: {from: witness.eth1, to: rpn, rate: 1Gbit, mtu: 9000}

overlays:
  lan:
    kind: openvpn-p2p
    title: The guests’ lan
    between: [dedi1, dedi2]
    underlay: eth1
    device: taplan
    port: 1194
    ping: 5s
    pingRestart: {dedi1: 20s, dedi2: 60s}
  wan:
    kind: openvpn-p2p
    title: The guests’ wan
    between: [dedi1, dedi2]
    underlay: eth1
    device: tapwan
    port: 1195
    ping: 5s
    pingRestart: {dedi1: 20s, dedi2: 60s}

stack:
  preset: none
  gluster:
    over: eth1
    volumes:
      machines:
        bricks: [dedi1, dedi2, witness]
        arbiter: true
        options: {network.ping-timeout: 5, network.frame-timeout: 300}
      locks:
        bricks: [dedi1, dedi2, witness]
        arbiter: true
        options: {network.ping-timeout: 5, network.frame-timeout: 10}
      dumps:
        bricks: [dedi1, dedi2, witness]
        arbiter: true
        options: {network.ping-timeout: 5, network.frame-timeout: 300}
  sanlock:
    hosts: {dedi1: 1, dedi2: 2}
    storage: gluster:locks

services:
  wan-guests-of-dedi1:
    server: dedi1
    cpuCores: 2
    memory: 15GiB
    disk: 200GiB
    storage: gluster:machines
    network: br-wan
    users: public
    gateway: dedi1
    # A poll every minute, and up to two minutes at the provider.
    addressMovesIn: 3min
  lan-guests-of-dedi1:
    {
      server: dedi1,
      cpuCores: 2,
      memory: 15GiB,
      disk: 200GiB,
      storage: "gluster:machines",
      network: br-lan,
    }
  wan-guests-of-dedi2:
    server: dedi2
    cpuCores: 2
    memory: 15GiB
    disk: 200GiB
    storage: gluster:machines
    network: br-wan
    users: public
    gateway: dedi2
    # A poll every minute, and up to two minutes at the provider.
    addressMovesIn: 3min
  lan-guests-of-dedi2:
    {
      server: dedi2,
      cpuCores: 2,
      memory: 15GiB,
      disk: 200GiB,
      storage: "gluster:machines",
      network: br-lan,
    }
