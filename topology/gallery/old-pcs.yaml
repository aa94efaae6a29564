# yaml-language-server: $schema=../design.schema.json
#
# Four old PCs on two old switches: an even number of votes, two behind each switch.
#
# ready-with-risks: guests run on, but without the cable between the switches neither side has the three votes to change
# anything: add a fifth vote.
schemaVersion: 2
name: old-pcs
title: A lab of four old PCs

servers:
  pc1: {interfaces: {eth0: {address: 192.168.1.11/24}}}
  pc2: {interfaces: {eth0: {address: 192.168.1.12/24}}}
  pc3: {interfaces: {eth0: {address: 192.168.1.13/24}}}
  pc4: {interfaces: {eth0: {address: 192.168.1.14/24}}}

switches:
  switch1: {}
  switch2: {}

cables:
  pc1-switch1: {ends: [pc1.eth0, switch1], rate: 100Mbit}
  pc2-switch1: {ends: [pc2.eth0, switch1], rate: 100Mbit}
  pc3-switch2: {ends: [pc3.eth0, switch2], rate: 100Mbit}
  pc4-switch2: {ends: [pc4.eth0, switch2], rate: 100Mbit}
  switch1-switch2: {ends: [switch1, switch2], rate: 100Mbit}

stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}]}

services:
  wiki: {server: pc1}
  print: {server: pc3}

requirements: {purpose: home}
