# yaml-language-server: $schema=./design.schema.json
#
# The tinc mesh of three servers, with ping times as short as tinc takes them.
#
# A variant of tinc-three-node, whose default ping times notice a dead link after up to 70 s. With an interval and a
# timeout of one second it is some seconds, less than the 8 s of token and consensus with a token of 3 s: the frames take
# the way through the third node before anybody leaves the ring. The hoster’s network is still everybody’s.
schemaVersion: 2
name: tinc-three-node-short-pings
title: Three rented servers in a tinc mesh that pings every second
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
    pingInterval: 1s
    pingTimeout: 1s
    device: tap0
    subnet: 10.1.0.0/24
    addresses: {node1: 10.1.0.1, node2: 10.1.0.2, node3: 10.1.0.3}

stack:
  preset: corosync-3
  corosync:
    totem: {token: 3000, transport: knet}
    links:
      - {over: admin}

requirements:
  # Through the tunnels, round trips may miss 2 ms, so only the platform’s limit applies.
  profile: rhel-ha
