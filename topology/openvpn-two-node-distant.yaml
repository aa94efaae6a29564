# yaml-language-server: $schema=./design.schema.json
#
# The two-node design with its servers in two distant data centres.
#
# A variant of openvpn-two-node for the latency limit: longer uplinks make a round trip of 6 ms, above both the old limit
# of 2 ms and today's of 5 ms.
#
# An example with Proxmox VE 5.2 in 2018 on two dedicated servers of one hosting company, in
# different IP subnets and without a private network. The company's network blocks multicast, which corosync 2 needs,
# so an OpenVPN tunnel in tap mode carries the ring.
#
# Given: the OpenVPN settings, the ring on the VPN's addresses, a ping to 224.0.0.1 answered by both within about 0.6
# to 1.1 ms, the platform's demand of less than 2 ms. Everything under `assumptions` was not.
schemaVersion: 2
name: openvpn-two-node-distant
title: The two-node OpenVPN design over 6 ms of round trip
builtBy: A system administrator, Proxmox VE 5.2, 2018

assumptions:
  - The public addresses are documentation addresses (RFC 5737).
  - The servers stand in two data centres of the hoster.
  - 1.5 ms one way for each uplink, which makes 6 ms of round trip; nobody measured it.
  - 0.02 ms of jitter, no loss and 1 Gbit/s on each uplink.
  - Nothing is highly available, so no watchdog resets a node.

sites:
  dc1: {title: The hoster’s first data centre}
  dc2: {title: The hoster’s second data centre}

providers:
  hoster: {preset: routed, title: The hosting company’s network}

servers:
  serveur1:
    title: First server, which is also the OpenVPN server
    site: dc1
    nodeid: 1
    interfaces:
      eth0: {address: 198.51.100.10/24, gateway: 198.51.100.1}
  serveur2:
    title: Second server
    site: dc2
    nodeid: 2
    interfaces:
      eth0: {address: 203.0.113.20/24, gateway: 203.0.113.1}

uplinks:
  uplink1: {from: serveur1.eth0, to: hoster, oneWayDelay: 1.5ms, jitter: 0.02ms, rate: 1Gbit}
  uplink2: {from: serveur2.eth0, to: hoster, oneWayDelay: 1.5ms, jitter: 0.02ms, rate: 1Gbit}

overlays:
  vpn:
    kind: openvpn
    server: serveur1
    clients: [serveur2]
    port: 1194
    device: tap0
    subnet: 10.1.0.0/24
    addresses: {serveur1: 10.1.0.1, serveur2: 10.1.0.2}
    keepalive: {interval: 10s, timeout: 120s}
    clientToClient: false
    # The hook of the original set-up: 224.0.0.0/4 goes over the tap.
    multicastRoute: true

stack:
  preset: proxmox-ve-5
  corosync:
    links:
      - {over: vpn}

requirements:
  profile: pve-2ms
