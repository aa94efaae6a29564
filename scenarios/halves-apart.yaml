# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: halves-apart
title: Partition into two sides with equal votes
purpose: Looks for split brain, and shows whether a quorum device prevents it without stopping both sides.
tags: [partition]
needs: {members: 4}
steps:
  - {fault: partition, target: half}
  - {wait: settled}
