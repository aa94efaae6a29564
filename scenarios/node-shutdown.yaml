# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: node-shutdown
title: Clean shutdown of one node
purpose: Shows that a node that leaves cleanly costs no timeout, unlike one that dies.
tags: [recovery]
steps:
  - {fault: node-stop, target: "each:node"}
  - {wait: settled}
