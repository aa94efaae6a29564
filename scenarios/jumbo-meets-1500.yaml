# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: jumbo-meets-1500
title: Jumbo-frame links fall back to 1500 bytes
purpose: Shows what a switch port reset to its default MTU does to hosts that send 9000-byte frames; small packets still pass.
tags: [mtu, storage]
steps:
  - {fault: impairment, target: jumbo-cables, mtu: 1500}
  - {wait: settled}
  - {probe: mtu, path: rings}
  - {probe: mtu, path: underlay}
