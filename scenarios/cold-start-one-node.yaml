# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: cold-start-one-node
title: Cold start of a single node
purpose: Shows whether a single node starts services before it has seen the others.
tags: [cold-start]
needs: {members: 2}
startCluster: representative
steps:
  - {wait: settled}
