# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: ha-manager-dies
title: Crash of the HA manager on one node
purpose: Shows that the watchdog resets a node that no longer feeds it, and what happens to its services.
tags: [daemon, services]
steps:
  - {fault: daemon-kill, daemon: pve-ha-manager, target: "each:node"}
  - {wait: settled}
