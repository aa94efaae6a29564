# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: pulled-cable
title: One cable pulled and put back
purpose: Shows how spanning tree and bonds react when both ends see the link go down, which is quicker than a silent cut.
tags: [single-failure, layer2]
steps:
  - {fault: cable-cut, target: "each:cable", mode: no-carrier}
  - {wait: settled}
