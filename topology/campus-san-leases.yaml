# yaml-language-server: $schema=./design.schema.json
#
# The same campus with sanlock’s leases on its shared disks.
#
# A variant of campus-san, in which nothing kept two servers from writing to the exposed disk, and everything on the other
# one hung on the cluster’s own locks. Here every guest runs under a lease on the disk itself, which its server renews
# there and loses when it cannot: no server needs a vote, or another server, to know that it has to stop.
#
# Given: what campus-san says. The leases, and that no disk is exposed without them, are this variant’s own.
schemaVersion: 2
name: campus-san-leases
title: Three hypervisors with LACP bonds, one iSCSI SAN, and leases on its disk
builtBy: A university department, 2015–2017

assumptions:
  - Corosync over multicast in VLAN 997, with Proxmox VE’s settings of those years.
  - The third hypervisor is the blade. One of its two ports carries management and guests, the other storage.
  - Each blade switch has one cable to the access switch, and the switches pass every VLAN that a cable names.
  - LACP speaks slowly (every 30 s), which is what took so long.
  - The switches and the SAN are played by Open vSwitch, which speaks LACP and tells VLANs apart on every kernel.
  - The boot script is left out; what it is for shows without it.
  - Storm control as on the servers’ ports, 300 broadcasts a second, on every port of the access switch.
  - Both targets became one disk, whose leases keep a guest from running twice; host_id is the nodeid.
  - sanlock’s own io_timeout of 10 s, and wdmd with the server’s watchdog.
  - 1 Gbit/s on every cable.
  - Guests are untagged on vmbr1, in VLAN 10, and their users are behind the access switch.
  - 16 cores and 128 GiB in each hypervisor, of which two thirds are used.

sites:
  campus: {title: The department’s machine room}

servers:
  hv1:
    title: First hypervisor
    site: campus
    nodeid: 1
    resources: {cpuCores: 16, memory: 128GiB, disk: 500GiB}
    interfaces:
      eth0: {}
      eth1: {}
      eth2: {mtu: 9000}
      eth3: {mtu: 9000}
      bond1: {kind: bond, ports: [eth0, eth1], mode: balance-tcp, lacpRate: slow}
      bond2: {kind: bond, ports: [eth2, eth3], mode: balance-tcp, lacpRate: slow}
      vmbr1: {kind: bridge, implementation: openvswitch, ports: [bond1]}
      vmbr2: {kind: bridge, implementation: openvswitch, ports: [bond2]}
      management: {kind: vlan, of: vmbr1, tag: 997, address: 10.99.7.1/24}
      storage: {kind: vlan, of: vmbr2, tag: 5, address: 10.0.5.1/24}
  hv2:
    title: Second hypervisor
    site: campus
    nodeid: 2
    resources: {cpuCores: 16, memory: 128GiB, disk: 500GiB}
    interfaces:
      eth0: {}
      eth1: {}
      eth2: {mtu: 9000}
      eth3: {mtu: 9000}
      bond1: {kind: bond, ports: [eth0, eth1], mode: balance-tcp, lacpRate: slow}
      bond2: {kind: bond, ports: [eth2, eth3], mode: balance-tcp, lacpRate: slow}
      vmbr1: {kind: bridge, implementation: openvswitch, ports: [bond1]}
      vmbr2: {kind: bridge, implementation: openvswitch, ports: [bond2]}
      management: {kind: vlan, of: vmbr1, tag: 997, address: 10.99.7.2/24}
      storage: {kind: vlan, of: vmbr2, tag: 5, address: 10.0.5.2/24}
  hv4:
    title: Third hypervisor, a blade
    site: campus
    nodeid: 4
    resources: {cpuCores: 16, memory: 128GiB, disk: 500GiB}
    interfaces:
      eth0: {}
      eth2: {mtu: 9000}
      vmbr1: {kind: bridge, implementation: openvswitch, ports: [eth0]}
      vmbr2: {kind: bridge, implementation: openvswitch, ports: [eth2]}
      management: {kind: vlan, of: vmbr1, tag: 997, address: 10.99.7.4/24}
      storage: {kind: vlan, of: vmbr2, tag: 5, address: 10.0.5.4/24}
  san:
    title: The SAN
    site: campus
    role: bystander
    interfaces:
      eth0: {mtu: 9000}
      eth1: {mtu: 9000}
      bond0: {kind: bond, ports: [eth0, eth1], mode: balance-tcp, lacpRate: slow}
      ports: {kind: bridge, implementation: openvswitch, ports: [bond0]}
      storage: {kind: vlan, of: ports, tag: 5, address: 10.0.5.100/24}

switches:
  access:
    {
      title: Access switch,
      site: campus,
      kind: openvswitch,
      mtu: 9000,
      stormControl: {broadcast: 300},
      igmpSnooping: false,
    }
  blades1:
    {title: First blade switch, site: campus, kind: openvswitch, mtu: 9000, igmpSnooping: false}
  blades2:
    {title: Second blade switch, site: campus, kind: openvswitch, mtu: 9000, igmpSnooping: false}

cables:
  hv1-management-a: {ends: [hv1.eth0, access], vlans: {untagged: 10, tagged: [997]}, rate: 1Gbit}
  hv1-management-b: {ends: [hv1.eth1, access], vlans: {untagged: 10, tagged: [997]}, rate: 1Gbit}
  hv1-storage-a: {ends: [hv1.eth2, access], vlans: {tagged: [5]}, mtu: 9000, rate: 1Gbit}
  hv1-storage-b: {ends: [hv1.eth3, access], vlans: {tagged: [5]}, mtu: 9000, rate: 1Gbit}
  hv2-management-a: {ends: [hv2.eth0, access], vlans: {untagged: 10, tagged: [997]}, rate: 1Gbit}
  hv2-management-b: {ends: [hv2.eth1, access], vlans: {untagged: 10, tagged: [997]}, rate: 1Gbit}
  hv2-storage-a: {ends: [hv2.eth2, access], vlans: {tagged: [5]}, mtu: 9000, rate: 1Gbit}
  hv2-storage-b: {ends: [hv2.eth3, access], vlans: {tagged: [5]}, mtu: 9000, rate: 1Gbit}
  hv4-management: {ends: [hv4.eth0, blades1], vlans: {untagged: 10, tagged: [997]}, rate: 1Gbit}
  hv4-storage: {ends: [hv4.eth2, blades2], vlans: {tagged: [5]}, mtu: 9000, rate: 1Gbit}
  san-a: {ends: [san.eth0, access], vlans: {tagged: [5]}, mtu: 9000, rate: 1Gbit}
  san-b: {ends: [san.eth1, access], vlans: {tagged: [5]}, mtu: 9000, rate: 1Gbit}
  blades1-access: {ends: [blades1, access], vlans: {untagged: 10, tagged: [997]}, rate: 1Gbit}
  blades2-access: {ends: [blades2, access], vlans: {tagged: [5]}, mtu: 9000, rate: 1Gbit}

stack:
  preset: proxmox-ve-5
  corosync:
    links:
      - {over: management}
  iscsi:
    machines:
      target: san
      initiators: [hv1, hv2, hv4]
      over: storage
      protection: leases
  sanlock:
    hosts: {hv1: 1, hv2: 2, hv4: 4}
    storage: iscsi:machines
    io_timeout: 10
    watchdog: true

services:
  half-of-hv1:
    {
      server: hv1,
      cpuCores: 5,
      memory: 42GiB,
      storage: "iscsi:machines",
      highlyAvailable: true,
      network: vmbr1,
      users: access,
    }
  other-half-of-hv1:
    {
      server: hv1,
      cpuCores: 5,
      memory: 42GiB,
      storage: "iscsi:machines",
      highlyAvailable: true,
      network: vmbr1,
      users: access,
    }
  half-of-hv2:
    {
      server: hv2,
      cpuCores: 5,
      memory: 42GiB,
      storage: "iscsi:machines",
      highlyAvailable: true,
      network: vmbr1,
      users: access,
    }
  other-half-of-hv2:
    {
      server: hv2,
      cpuCores: 5,
      memory: 42GiB,
      storage: "iscsi:machines",
      highlyAvailable: true,
      network: vmbr1,
      users: access,
    }
  half-of-hv4:
    {
      server: hv4,
      cpuCores: 5,
      memory: 42GiB,
      storage: "iscsi:machines",
      highlyAvailable: true,
      network: vmbr1,
      users: access,
    }
  other-half-of-hv4:
    {
      server: hv4,
      cpuCores: 5,
      memory: 42GiB,
      storage: "iscsi:machines",
      highlyAvailable: true,
      network: vmbr1,
      users: access,
    }

requirements:
  profile: pve-2ms
