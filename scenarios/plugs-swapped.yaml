# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: plugs-swapped
title: Two cables of one node are swapped
purpose: Shows whether anybody notices, and what one lost cable costs then.
tags: [layer2]
needs: {members: 2}
steps:
  - {fault: cables-swapped, target: "each:node"}
  - {wait: settled}
