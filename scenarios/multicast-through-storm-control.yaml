# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: multicast-through-storm-control
title: Cold start of all nodes, with its burst of multicast
purpose: Shows whether the burst of multicast while the cluster forms exceeds a switch’s storm control, if the design sets any.
tags: [cold-start, multicast, layer2]
needs: {members: 2, multicastTransport: true}
startCluster: none
steps:
  - {startCluster: members}
  - {wait: formed}
  - {probe: multicast, path: rings}
