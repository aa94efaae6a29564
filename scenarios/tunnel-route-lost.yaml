# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: tunnel-route-lost
title: Two nodes of a mesh VPN lose the route between them
purpose: Shows how long the mesh takes to relay through a third node, against the token timeout and the watchdog.
tags: [overlay, partition]
needs: {overlay: tinc, members: 3}
steps:
  - {fault: route-loss, target: [representative, last-member]}
  - {wait: settled}
