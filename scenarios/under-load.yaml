# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: under-load
title: Round trips under the design’s own traffic
purpose: Probes corosync’s links while the migration, backup or storage traffic runs that delays them most.
tags: [latency, storage]
needs: {members: 2}
steps:
  - {fault: load, target: members}
  - {wait: 2s}
  - {probe: rtt, path: rings, count: 200, interval: 2ms}
  - {probe: flows}
