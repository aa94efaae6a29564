# yaml-language-server: $schema=./design.schema.json
#
# The two-node design with a third server as a second VPN client, and no client-to-client.
#
# A variant of openvpn-two-node that the same system administrator tried: each client reaches the server, but the
# clients do not reach each other, so the third node never joins.
#
# An example with Proxmox VE 5.2 in 2018 on two dedicated servers of one hosting company, in
# different IP subnets and without a private network. The company's network blocks multicast, which corosync 2 needs,
# so an OpenVPN tunnel in tap mode carries the ring.
#
# Given: the OpenVPN settings, the ring on the VPN's addresses, a ping to 224.0.0.1 answered by both within about 0.6
# to 1.1 ms, the platform's demand of less than 2 ms. Everything under `assumptions` was not.
schemaVersion: 2
name: openvpn-three-node
title: Three rented servers on an OpenVPN star without client-to-client
builtBy: A system administrator, Proxmox VE 5.2, 2018

assumptions:
  - The public addresses are documentation addresses (RFC 5737).
  - All servers stand in one data centre of the hoster.
  - No loss and 1 Gbit/s on each uplink.
  - Nothing is highly available, so no watchdog resets a node.

sites:
  dc: {title: The hoster’s data centre}

providers:
  hoster: {preset: routed, title: The hosting company’s network}

servers:
  serveur1:
    title: First server, which is also the OpenVPN server
    site: dc
    nodeid: 1
    interfaces:
      eth0: {address: 198.51.100.10/24, gateway: 198.51.100.1}
  serveur2:
    title: Second server
    site: dc
    nodeid: 2
    interfaces:
      eth0: {address: 203.0.113.20/24, gateway: 203.0.113.1}
  serveur3:
    title: Third server
    site: dc
    nodeid: 3
    interfaces:
      eth0: {address: 192.0.2.30/24, gateway: 192.0.2.1}

uplinks:
  uplink1: {from: serveur1.eth0, to: hoster, rate: 1Gbit}
  uplink2: {from: serveur2.eth0, to: hoster, rate: 1Gbit}
  uplink3: {from: serveur3.eth0, to: hoster, rate: 1Gbit}

overlays:
  vpn:
    kind: openvpn
    server: serveur1
    clients: [serveur2, serveur3]
    port: 1194
    device: tap0
    subnet: 10.1.0.0/24
    addresses: {serveur1: 10.1.0.1, serveur2: 10.1.0.2, serveur3: 10.1.0.3}
    keepalive: {interval: 10s, timeout: 120s}
    clientToClient: false
    # The hook of the original set-up: 224.0.0.0/4 goes over the tap.
    multicastRoute: true

pings:
  - between: [serveur1, serveur2]
    over: vpn
    received: 3
    min: 0.619ms
    mean: 0.787ms
    max: 1.07ms
    source: The builder’s ping to 224.0.0.1 through the tunnel

stack:
  preset: proxmox-ve-5
  corosync:
    links:
      - {over: vpn}

requirements:
  profile: pve-2ms
