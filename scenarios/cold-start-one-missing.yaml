# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: cold-start-one-missing
title: Cold start with one node missing
purpose: Shows whether the others start after a power cut that one server did not survive.
tags: [cold-start]
needs: {members: 3}
startCluster: all-but-one
steps:
  - {wait: settled}
