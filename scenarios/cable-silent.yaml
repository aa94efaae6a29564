# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: cable-silent
title: One cable drops everything while both ends keep link
purpose: Shows how spanning tree and bonds react to a failure behind a media converter or in a provider’s network, which no NIC notices.
tags: [single-failure, layer2]
steps:
  - {fault: cable-cut, target: "each:cable", mode: silent}
  - {wait: settled}
