# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: storage-cable-one-way
title: Unidirectional failure of a storage link
purpose: Shows whether spanning tree or the storage itself detects that one direction is dead.
tags: [single-failure]
steps:
  - {fault: cable-cut, target: storage-cable, direction: aToB}
  - {wait: settled}
