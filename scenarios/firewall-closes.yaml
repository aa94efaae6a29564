# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: firewall-closes
title: A firewall rule drops cluster traffic on one node
purpose: Shows what happens when a node still answers everything except its own cluster.
tags: [single-failure]
needs: {members: 2}
steps:
  - {fault: firewall-drops, target: "each:node"}
  - {wait: settled}
