# yaml-language-server: $schema=./design.schema.json
#
# Three rented servers at one hoster, a tinc network between all of them, and corosync on it over one knet link.
#
# The admin network of the hyperconverged cluster that a system administrator built with Proxmox VE in 2019, without the
# rest of it: tinc 1.0 with `Mode = switch` and its default ping times, every node with a ConnectTo for both others.
#
# Given: tinc's mode, port and subnet, and that traffic goes through the third node when a link dies. What it takes tinc
# to notice is not: up to 70 s with the default ping times. Everything under `assumptions` is not given either.
schemaVersion: 2
name: tinc-three-node
title: Three rented servers in a tinc mesh
builtBy: Nobody yet; the admin network of a hyperconverged cluster of 2019, with one link and the stack of today

assumptions:
  - The public addresses are documentation addresses (RFC 5737).
  - All servers stand in one data centre of the hoster.
  - No loss, and 1 Gbit/s on each uplink.
  - Nothing is highly available, so no watchdog resets a node.

sites:
  dc: {title: The hoster’s data centre}

providers:
  hoster: {preset: routed, title: The hosting company’s network}

servers:
  node1:
    site: dc
    nodeid: 1
    interfaces:
      eth0: {address: 198.51.100.10/24, gateway: 198.51.100.1}
  node2:
    site: dc
    nodeid: 2
    interfaces:
      eth0: {address: 203.0.113.20/24, gateway: 203.0.113.1}
  node3:
    site: dc
    nodeid: 3
    interfaces:
      eth0: {address: 192.0.2.30/24, gateway: 192.0.2.1}

uplinks:
  uplink1: {from: node1.eth0, to: hoster, rate: 1Gbit}
  uplink2: {from: node2.eth0, to: hoster, rate: 1Gbit}
  uplink3: {from: node3.eth0, to: hoster, rate: 1Gbit}

overlays:
  admin:
    kind: tinc
    members: [node1, node2, node3]
    port: 655
    device: tap0
    subnet: 10.1.0.0/24
    addresses: {node1: 10.1.0.1, node2: 10.1.0.2, node3: 10.1.0.3}

stack:
  preset: corosync-3
  corosync:
    totem: {token: 1000, transport: knet}
    links:
      - {over: admin}

requirements:
  # Through the tunnels, round trips may miss 2 ms, so only the platform’s limit applies.
  profile: rhel-ha
