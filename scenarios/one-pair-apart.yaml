# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: one-pair-apart
title: Two nodes lose contact but reach all others
purpose: Shows whether the membership settles when not every node reaches every other.
tags: [partition]
needs: {members: 3}
steps:
  - {fault: non-transitive-partition, target: [representative, last-member]}
  - {wait: settled}
