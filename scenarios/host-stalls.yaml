# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: host-stalls
title: One node stalls for a few seconds
purpose: Shows whether a short stall, as during a snapshot or on an overloaded hypervisor, drops the node from the cluster.
tags: [freeze]
needs: {members: 2}
steps:
  - {fault: node-freeze, target: "each:node", for: 2s}
  - {wait: settled}
