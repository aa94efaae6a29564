# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: tunnel-daemon-dies
title: Crash of the mesh VPN daemon on one node
purpose: Shows whether the other nodes keep their connections when the first node drops out of the mesh.
tags: [overlay]
needs: {overlay: tinc, members: 3}
steps:
  - {fault: daemon-kill, daemon: overlay, target: representative}
  - {wait: settled}
