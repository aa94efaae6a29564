# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: tunnel-dies
title: Loss of one tunnel network
purpose: Shows what depends on one tunnel network, whatever its kind, when its daemons die on every server.
tags: [single-failure, overlay]
steps:
  - {fault: daemon-kill, daemon: overlay, target: "each:overlay"}
  - {wait: settled}
