# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: site-down
title: Power loss of one site
purpose: Shows whether the rest of the cluster survives the loss of a site.
tags: [single-failure]
steps:
  - {fault: site-down, target: "each:site"}
  - {wait: settled}
