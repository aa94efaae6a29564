# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: loss-ramp
title: "Rising packet loss: 0.1 % to 20 %"
purpose: Shows at which loss corosync starts to suffer, long before latency would matter.
tags: [ramp, loss]
needs: {members: 2}
steps:
  - ramp: impairment
    target: active-rings
    parameter: loss
    values: [0.1%, 1%, 5%, 20%]
    hold: 2s
    confirm: 2min
    probe: {kind: rtt, path: active-rings, count: 40, interval: 25ms}
