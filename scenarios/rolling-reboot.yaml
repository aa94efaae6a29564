# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: rolling-reboot
title: All nodes are evacuated and rebooted, one after the other
purpose: Shows whether a rolling upgrade stops any guest.
tags: [services]
each: in-turn
steps:
  - {fault: node-maintenance, target: "each:node", id: maintenance}
  # The manager and its agents look around every 10 s.
  - {wait: 1min}
  # Large guests migrate for longer.
  - {wait: settled}
  - {fault: node-restart, target: "each:node"}
  - {wait: settled}
  - {heal: maintenance}
  - {wait: formed}
# Linux gives a disk 30 s to answer.
expect: {quorate: members, stopMax: 0s, stallMax: 30s, reset: none}
