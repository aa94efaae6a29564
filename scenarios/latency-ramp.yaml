# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: latency-ramp
title: "Rising latency: 2 ms, 5 ms and far beyond"
purpose: Separates what latency slows down from what it breaks; only delays near the token timeout drop members.
tags: [ramp, latency]
needs: {members: 2}
steps:
  # One way on the cable of each node: between two nodes the round trip grows by four times the value, through a hub by eight times.
  - ramp: impairment
    target: active-rings
    parameter: extraDelay
    values: [0.6ms, 1.5ms, 5ms]
    hold: 1500ms
    probe: {kind: rtt, path: active-rings, count: 10, interval: 50ms}
  # A delay that lasts vouches for the shorter ones, so only these are confirmed.
  - ramp: impairment
    target: active-rings
    parameter: extraDelay
    values: [25ms, 150ms, 400ms]
    hold: 1500ms
    confirm: 2min
    probe: {kind: rtt, path: active-rings, count: 10, interval: 50ms}
