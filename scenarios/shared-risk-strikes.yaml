# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: shared-risk-strikes
title: Failure of a shared component
purpose: Shows what fails together with a power strip, a rack or a duct that the design names as a shared risk.
tags: [single-failure]
steps:
  - {fault: shared-risk, target: "each:shared-risk"}
  - {wait: settled}
