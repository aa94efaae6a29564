# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: switch-down
title: Power loss of one switch
purpose: Shows whether the nodes behind it reach each other over another path.
tags: [single-failure]
steps:
  - {fault: switch-down, target: "each:switch"}
  - {wait: settled}
