# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: latency-ramp
title: "Rising latency: 2 ms, 5 ms and far beyond"
purpose: Separates what latency slows down from what it breaks; only delays near the token timeout drop members.
tags: [ramp, latency]
needs: {members: 2}
steps:
  # One way on the cable of each node: between two nodes the round trip is four times the value, through a hub eight times.
  - ramp: impairment
    target: "ring:0"
    parameter: delay
    values: [0.6ms, 1.5ms, 5ms, 25ms, 150ms, 400ms]
    hold: 1500ms
    probe: {kind: rtt, path: "ring:0", count: 50, interval: 10ms}
