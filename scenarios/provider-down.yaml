# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: provider-down
title: Outage of one provider
purpose: Shows what survives when a provider’s network stops forwarding while all links stay up.
tags: [single-failure]
steps:
  - {fault: provider-down, target: "each:provider"}
  - {wait: settled}
