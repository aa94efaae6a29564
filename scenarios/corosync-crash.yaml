# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: corosync-crash
title: Crash of corosync on one node
purpose: Shows that a dead daemon costs as much as a dead node.
tags: [daemon]
steps:
  - {fault: daemon-kill, daemon: corosync, target: "each:node"}
  - {wait: settled}
