# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: node-freeze
title: One node hangs, then resumes
purpose: Shows whether a node that was declared dead does harm when it resumes.
tags: [freeze]
steps:
  - {fault: node-freeze, target: "each:node", id: freeze}
  - {wait: settled}
  - {heal: freeze}
  - {wait: settled}
