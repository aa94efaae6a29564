# yaml-language-server: $schema=../design.schema.json
#
# Three mini PCs on one switch, as most home clusters start.
#
# ready: it survives the loss of any one PC, but the one switch and its cables carry everything, which a home can live with.
schemaVersion: 2
name: three-mini-pcs
title: Three mini PCs on one switch

servers:
  pc1: {interfaces: {eth0: {address: 192.168.1.11/24}}}
  pc2: {interfaces: {eth0: {address: 192.168.1.12/24}}}
  pc3: {interfaces: {eth0: {address: 192.168.1.13/24}}}

switches:
  switch1: {}

cables:
  pc1-switch1: {ends: [pc1.eth0, switch1], rate: 1Gbit}
  pc2-switch1: {ends: [pc2.eth0, switch1], rate: 1Gbit}
  pc3-switch1: {ends: [pc3.eth0, switch1], rate: 1Gbit}

stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}]}

services:
  home-assistant: {server: pc1}
  nextcloud: {server: pc2}
  media: {server: pc3}

requirements: {purpose: home}
