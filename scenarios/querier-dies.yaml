# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: querier-dies
title: A switch stays off until multicast groups expire, then one corosync crashes
purpose: Shows whether multicast survives the IGMP querier, if a switch is one; snooping switches forget group members after 260 s, and the cluster then loses its messages.
tags: [multicast, layer2]
needs: {members: 3, multicastTransport: true}
steps:
  - {fault: switch-down, target: "each:switch"}
  - {wait: 280s}
  - {fault: daemon-kill, target: last-member, daemon: corosync}
  - {wait: settled}
