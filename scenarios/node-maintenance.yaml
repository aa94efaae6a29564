# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: node-maintenance
title: Maintenance of one node, and its reboot
purpose: Shows whether a node can be evacuated and rebooted without anybody noticing.
tags: [services]
steps:
  - {fault: node-maintenance, target: "each:node"}
  # The manager and its agents look around every 10 s.
  - {wait: 1min}
  # Large guests migrate for longer.
  - {wait: settled}
  - {fault: node-restart, target: "each:node"}
  - {wait: settled}
expect: {quorate: members, stopMax: 0s, stallMax: 30s, reset: none}
