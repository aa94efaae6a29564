schemaVersion: 2
name: two-sites
title: Office and plant
sites:
  office: {}
  plant: {}
  depot: {}
servers:
  pve1..2:
    site: office
    interfaces:
      eno1: {}
      eno2:
        address: 10.0.1.$n/24
      vmbr0:
        kind: bridge
        ports:
          - eno1
        address: 10.0.0.$n/24
  pve3..4:
    site: plant
    interfaces:
      eno1: {}
      eno2:
        address: 10.0.1.$n/24
      vmbr0:
        kind: bridge
        ports:
          - eno1
        address: 10.0.0.$n/24
  witness:
    site: depot
    role: arbiter
    interfaces:
      eno1:
        address: 10.0.0.9/24
switches:
  office-lan:
    site: office
    spanningTree: rstp
    priority: 4096
  office-ring:
    site: office
  plant-lan:
    site: plant
    spanningTree: rstp
  plant-ring:
    site: plant
  depot-lan:
    site: depot
    spanningTree: rstp
cables:
  pve1..2-lan:
    ends:
      - pve$n.eno1
      - office-lan
    rate: 10Gbit
  pve3..4-lan:
    ends:
      - pve$n.eno1
      - plant-lan
    rate: 10Gbit
  pve1..2-ring:
    ends:
      - pve$n.eno2
      - office-ring
    rate: 1Gbit
  pve3..4-ring:
    ends:
      - pve$n.eno2
      - plant-ring
    rate: 1Gbit
  lan-fibre:
    ends:
      - office-lan
      - plant-lan
    rate: 10Gbit
    length: 4km
  ring-fibre:
    ends:
      - office-ring
      - plant-ring
    rate: 1Gbit
    length: 6km
  witness-lan:
    ends:
      - witness.eno1
      - depot-lan
    rate: 1Gbit
  office-depot:
    ends:
      - office-lan
      - depot-lan
    rate: 1Gbit
    length: 3km
  plant-depot:
    ends:
      - plant-lan
      - depot-lan
    rate: 1Gbit
    length: 3km
stack:
  preset: proxmox-ve-9
  corosync:
    links:
      - over: eno2
      - over: vmbr0
    quorum:
      device:
        net:
          host: witness
services:
  erp:
    server: pve1
    highlyAvailable: true
    replication:
      to:
        - pve3
    group:
      - pve1
      - pve3
  files:
    server: pve4
    highlyAvailable: true
    replication:
      to:
        - pve2
    group:
      - pve2
      - pve4
requirements:
  purpose: two-sites-ha
  accept:
    switch:office-lan: A spare switch lies beside it.
    switch:plant-lan: A spare switch lies beside it.
