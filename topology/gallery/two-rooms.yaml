# yaml-language-server: $schema=../design.schema.json
#
# Two rooms with a node each, two fibres between them, and a small arbiter in a third place. The prices are examples. So are the lengths.
#
# ready-with-risks: it survives the loss of either room, because the QDevice’s vote stays with the other. Users reach each node through a single switch.
schemaVersion: 2
name: two-rooms
title: Two rooms and a third vote elsewhere

sites: {room1: {}, room2: {}, office: {}}

servers:
  pve1:
    price: 7400 EUR
    site: room1
    interfaces: {eth0: {address: 10.1.0.1/24}, eth1: {address: 10.2.0.1/24}}
  pve2:
    price: 7400 EUR
    site: room2
    interfaces: {eth0: {address: 10.1.0.2/24}, eth1: {address: 10.2.0.2/24}}
  arbiter:
    price: 300 EUR
    site: office
    role: arbiter
    interfaces: {eth0: {address: 10.1.0.3/24}}

switches:
  switch1: {site: room1, spanningTree: rstp, price: 1400 EUR}
  switch2: {site: room2, spanningTree: rstp, price: 1400 EUR}
  switch3: {site: office, spanningTree: rstp, price: 1400 EUR}

cables:
  pve1-switch1: {ends: [pve1.eth0, switch1], rate: 10Gbit, price: 30 EUR}
  pve2-switch2: {ends: [pve2.eth0, switch2], rate: 10Gbit, price: 30 EUR}
  arbiter-switch3: {ends: [arbiter.eth0, switch3], price: 10 EUR}
  room1-room2: {ends: [switch1, switch2], length: 100m, rate: 10Gbit, price: 400 EUR}
  room1-office: {ends: [switch1, switch3], length: 100m, rate: 10Gbit, price: 400 EUR}
  room2-office: {ends: [switch2, switch3], length: 100m, rate: 10Gbit, price: 400 EUR}
  direct: {ends: [pve1.eth1, pve2.eth1], length: 100m, rate: 10Gbit, price: 400 EUR}

stack:
  preset: proxmox-ve-9
  corosync:
    links: [{over: eth0}, {over: eth1}]
    quorum: {device: {net: {host: arbiter}}}

services:
  erp: {server: pve1, highlyAvailable: true, replication: {to: [pve2], every: 5min}}
  files: {server: pve2, highlyAvailable: true, replication: {to: [pve1], every: 15min}}

traffic: {replication: {over: eth1}, migration: {over: eth1}}

requirements: {purpose: two-sites-ha}
