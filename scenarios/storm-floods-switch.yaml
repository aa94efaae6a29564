# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: storm-floods-switch
title: Broadcast storm on one switch
purpose: Shows whether the cluster holds while a loop elsewhere fills every queue.
tags: [layer2]
needs: {members: 2}
steps:
  - {fault: broadcast-storm, target: "each:switch", id: storm}
  - {wait: settled}
  - {heal: storm}
  - {wait: settled}
