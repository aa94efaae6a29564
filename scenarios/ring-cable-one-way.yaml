# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: ring-cable-one-way
title: Unidirectional failure of a corosync link
purpose: Shows what happens when a cable keeps link but drops the frames of one direction.
tags: [single-failure]
steps:
  - {fault: cable-cut, target: ring-cable, direction: aToB}
  - {wait: settled}
