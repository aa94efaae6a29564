# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: cable-cut
title: Cut of one cable
purpose: Shows whether traffic takes another path, and what is lost if there is none.
tags: [single-failure]
steps:
  - {fault: cable-cut, target: "each:cable", mode: no-carrier}
  - {wait: settled}
