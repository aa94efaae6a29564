# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: multicast-blocked-cold-start
title: Cold start with multicast blocked on every switch and provider
purpose: Shows whether the cluster needs multicast to form. One that does also falls apart if multicast is blocked while it runs.
tags: [cold-start, multicast]
needs: {members: 2, multicastPath: true}
startCluster: none
steps:
  - {fault: multicast-block, target: ["all:switch", "all:provider"]}
  - {startCluster: members}
  - {wait: formed}
  - {probe: multicast, path: rings}
