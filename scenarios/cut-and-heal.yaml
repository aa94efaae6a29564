# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: cut-and-heal
title: Partition and repair, then a cut shorter than the token timeout
purpose: Shows how long the cluster takes to re-form, and that a cut shorter than the token timeout goes unnoticed.
tags: [recovery]
needs: {members: 2}
steps:
  - {fault: partition, target: representative, id: cut}
  - {wait: settled}
  - {heal: cut}
  - {wait: formed}
  - {wait: 1s}
  - {fault: partition, target: representative, for: 300ms}
  - {wait: settled}
