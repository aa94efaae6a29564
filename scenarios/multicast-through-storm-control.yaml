# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: multicast-through-storm-control
title: Cold start of all nodes through storm control
purpose: Shows whether the burst of multicast while the cluster forms exceeds the limit set on the switches.
tags: [cold-start, multicast, layer2]
needs: {members: 2, multicastTransport: true}
startCluster: none
steps:
  - {startCluster: members}
  - {wait: formed}
  - {probe: multicast, path: rings}
