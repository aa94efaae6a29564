# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: uplink-down
title: Loss of one uplink
purpose: Shows what is left of a server without its connection to the provider.
tags: [single-failure]
steps:
  - {fault: uplink-down, target: "each:uplink"}
  - {wait: settled}
