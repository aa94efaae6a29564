# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: switch-restarts
title: Restart of one switch or stack, as after a firmware update
purpose: Shows what the minutes without the switch cost, and how long its nodes stay partitioned after it is back.
tags: [recovery, layer2]
steps:
  - {fault: switch-restart, target: "each:switch"}
  - {wait: formed}
