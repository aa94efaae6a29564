# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: arbiter-dies
title: Failure of the quorum device
purpose: Shows whether the cluster keeps quorum without its quorum device, and which further failures it can no longer take.
tags: [single-failure]
needs: {qdevice: true}
steps:
  - {fault: node-kill, target: arbiter}
  - {wait: settled}
