# yaml-language-server: $schema=./scenario.schema.json
schemaVersion: 2
name: vpn-daemon-restarts
title: Restart of the VPN server’s daemon
purpose: Shows how long clients keep using a session that the server has forgotten, as after every upgrade.
tags: [overlay, recovery]
needs: {overlay: openvpn}
recovery: full
steps:
  - {fault: daemon-restart, daemon: overlay, target: "all:overlay", graceful: false}
  - {wait: settled}
