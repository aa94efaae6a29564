# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: cold-start-all
title: Power cut of all nodes
purpose: Shows whether the cluster starts when its firewall, QDevice, monitor or NAS is one of its own guests.
tags: [cold-start]
needs: {members: 1, guestMachines: true}
recovery: full
steps:
  - {fault: node-kill, target: members}
  - {wait: 1min}
