# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: steady-state
title: Steady state
purpose: "Probes the network as designed before anything fails: round trips, multicast, packet sizes, quorum."
tags: [steady]
steps:
  - {probe: quorum}
  - {probe: names}
  - {probe: multicast, path: rings}
  - {probe: multicast, path: underlay}
  - {probe: mtu, path: rings}
  - {probe: mtu, path: underlay}
  # Enough samples that twenty of them lie beyond the 99th percentile.
  - {probe: rtt, path: rings, count: 2000, interval: 2ms}
  - {probe: rtt, path: underlay, count: 1000, interval: 2ms}
