# The studio’s example of a split brain. Each of the two nodes may go on alone, and nothing makes sure that the other has stopped.
schemaVersion: 2
name: split-brain
title: Two nodes without fencing, which can split

servers:
  db1..2: {interfaces: {eth0: {address: 10.0.0.$n/24}}}

switches:
  switch1: {}

cables:
  db1..2-switch1: {ends: [db$n.eth0, switch1], rate: 10Gbit}

stack:
  preset: rhel-ha
  corosync: {links: [{over: eth0}], quorum: {two_node: true}}
  fencing: {stonith-enabled: false}
  drbd: {data: {nodes: [db1, db2], over: eth0}}

addresses:
  vip:
    kind: keepalived
    address: 10.0.0.100/24
    over: eth0
    holders: {db1: {priority: 150}, db2: {priority: 100}}

services:
  database: {server: db1, storage: "drbd:data", highlyAvailable: true}

requirements: {purpose: company-ha}
