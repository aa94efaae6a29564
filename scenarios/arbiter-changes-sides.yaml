# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: arbiter-changes-sides
title: Partition, then the winning side loses the quorum device
purpose: Looks for a moment in which the quorum device has voted for the other side before the first one notices.
tags: [partition]
needs: {members: 2, qdevice: true}
steps:
  - {fault: partition, target: qdevice-side, by: firewall}
  - {wait: settled}
  - {fault: partition, target: [qdevice-side, arbiter], by: firewall}
  - {wait: settled}
