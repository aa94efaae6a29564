# yaml-language-server: $schema=../design.schema.json
#
# Five nodes with local disks, a NIC in each of two switches, and a corosync link over either. The prices are examples.
#
# not-ready: quorum survives the loss of two nodes or one switch, but users reach all guests through switch2.
schemaVersion: 2
name: five-nodes-two-switches
title: Five nodes on two switches

servers:
  pve1..5:
    price: 5200 EUR
    resources: {cpuCores: 16, memory: 128GiB, disk: 4TB}
    interfaces: {eth0: {address: 10.1.0.$n/24}, eth1: {address: 10.2.0.$n/24}}

switches: {switch1..2: {price: 450 EUR}}

cables:
  pve1..5-switch1: {ends: [pve$n.eth0, switch1], price: 10 EUR}
  pve1..5-switch2: {ends: [pve$n.eth1, switch2], price: 10 EUR}

stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}, {over: eth1}]}

services:
  vm1..20: {server: pve1..5, cpuCores: 2, memory: 8GiB, disk: 100GB, network: eth1}

requirements: {purpose: company}
