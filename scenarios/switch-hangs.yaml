# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: switch-hangs
title: One switch stops forwarding while its links stay up
purpose: Shows whether bonds and corosync links detect a switch that only looks alive.
tags: [single-failure, layer2]
steps:
  - {fault: switch-hang, target: "each:switch"}
  - {wait: settled}
