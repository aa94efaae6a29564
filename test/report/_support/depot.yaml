# Two sites with one LAN switch each. Guests are replicated to the other site, and are started there by hand.
schemaVersion: 2
name: depot
sites: {office: {}, depot: {}, third: {}}
servers:
  hq1:
    site: office
    interfaces:
      {
        eno1: {address: 10.70.0.1/24},
        ens1: {},
        vmbr0: {kind: bridge, ports: [ens1], address: 10.71.0.1/24},
      }
  hq2:
    site: office
    interfaces:
      {
        eno1: {address: 10.70.0.2/24},
        ens1: {},
        vmbr0: {kind: bridge, ports: [ens1], address: 10.71.0.2/24},
      }
  dp3..4:
    site: depot
    interfaces:
      {
        eno1: {address: 10.70.0.$n/24},
        ens1: {},
        vmbr0: {kind: bridge, ports: [ens1], address: 10.71.0.$n/24},
      }
  witness:
    {
      role: arbiter,
      site: third,
      interfaces:
        {
          eth0: {},
          eth1: {},
          bond0: {kind: bond, ports: [eth0, eth1], mode: active-backup, address: 10.70.0.9/24},
        },
    }
switches:
  {hq-core: {site: office}, hq-ring: {site: office}, dp-core: {site: depot}, dp-ring: {site: depot}}
cables:
  hq1..2-ring: {ends: [hq$n.eno1, hq-ring]}
  dp3..4-ring: {ends: [dp$n.eno1, dp-ring]}
  hq1..2-lan: {ends: [hq$n.ens1, hq-core], rate: 10Gbit}
  dp3..4-lan: {ends: [dp$n.ens1, dp-core], rate: 10Gbit}
  fibre-lan: {ends: [hq-core, dp-core], rate: 10Gbit, length: 2km}
  fibre-ring: {ends: [hq-ring, dp-ring], length: 2km}
  witness-hq: {ends: [witness.eth0, hq-ring], length: 1km}
  witness-dp: {ends: [witness.eth1, dp-ring], length: 1km}
stack:
  preset: proxmox-ve-9
  corosync:
    links: [{over: eno1}, {over: vmbr0}]
    quorum: {device: {net: {host: witness}}}
services:
  erp: {server: hq1, network: vmbr0, replication: {to: [dp3], every: 5min}}
  mail: {server: hq2, network: vmbr0, replication: {to: [dp4], every: 5min}}
  yard: {server: dp3, network: vmbr0, replication: {to: [hq1], every: 5min}}
  scan: {server: dp4, network: vmbr0, replication: {to: [hq2], every: 5min}}
requirements:
  purpose: two-sites
