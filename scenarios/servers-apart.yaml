# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: servers-apart
title: Partition between the first node and all others
purpose: "Looks for split brain: both sides keep running, and neither can tell whether the other is dead."
tags: [partition]
needs: {members: 2}
steps:
  - {fault: partition, target: representative}
  - {wait: settled}
