# yaml-language-server: $schema=../design.schema.json
#
# Two nodes in the office and one across town, each site with its own subnet, and WireGuard between their firewalls. The prices are examples.
#
# ready-with-risks: the office has two of three votes, so the annex takes over only by hand when the office fails.
schemaVersion: 2
name: site-to-site-vpn
title: Two sites with WireGuard between their firewalls
sites: {office: {}, annex: {}}
providers: {internet: {preset: internet, oneWayDelay: 0.8ms, jitter: 0.1ms}}
servers:
  node1:
    {site: office, price: 5200 EUR, interfaces: {eth0: {address: 10.1.0.11/24, gateway: 10.1.0.1}}}
  node2:
    {site: office, price: 5200 EUR, interfaces: {eth0: {address: 10.1.0.12/24, gateway: 10.1.0.1}}}
  node3:
    {site: annex, price: 5200 EUR, interfaces: {eth0: {address: 10.2.0.13/24, gateway: 10.2.0.1}}}
  firewall1:
    price: 900 EUR
    site: office
    role: bystander
    interfaces:
      {wan: {address: 198.51.100.10/24, gateway: 198.51.100.1}, lan: {address: 10.1.0.1/24}}
    forwards: true
    routes: {10.2.0.0/24: 10.99.0.2}
  firewall2:
    price: 900 EUR
    site: annex
    role: bystander
    interfaces: {wan: {address: 203.0.113.20/24, gateway: 203.0.113.1}, lan: {address: 10.2.0.1/24}}
    forwards: true
    routes: {10.1.0.0/24: 10.99.0.1}
switches: {switch1: {site: office, price: 450 EUR}}
cables:
  node1-switch1: {ends: [node1.eth0, switch1], price: 10 EUR}
  node2-switch1: {ends: [node2.eth0, switch1], price: 10 EUR}
  firewall1-switch1: {ends: [firewall1.lan, switch1], price: 10 EUR}
  node3-firewall2: {ends: [node3.eth0, firewall2.lan], price: 10 EUR}
uplinks:
  line1: {from: firewall1.wan, to: internet, monthlyPriceEur: 90}
  line2: {from: firewall2.wan, to: internet, monthlyPriceEur: 90}
overlays:
  vpn:
    kind: wireguard
    members: [firewall1, firewall2]
    subnet: 10.99.0.0/24
    addresses: {firewall1: 10.99.0.1, firewall2: 10.99.0.2}
stack:
  preset: proxmox-ve-9
  corosync:
    links: [{over: eth0}]
    # The nodes’ NICs take 1500 bytes, the tunnel 1420.
    totem: {knet_mtu: 1400}
services: {vm1..4: {server: node1..2, replication: {to: [node3], every: 15min}}}
requirements:
  purpose: two-sites
  # Round trips between the sites miss 2 ms, so only the limit of Proxmox VE applies.
  profile: pve-current
