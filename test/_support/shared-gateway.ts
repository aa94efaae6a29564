/** Two sites on one subnet. Each has a firewall with its own line, the two share the gateway address, and a VPS is the QDevice. */
export const SHARED_GATEWAY = `schemaVersion: 1
name: shared-gateway
sites: {site1..2: {}, cloud: {}}
providers: {internet: {preset: internet}}
servers:
  n1..2: {site: site$n, interfaces: {eth0: {address: 10.0.0.$n/24, gateway: 10.0.0.254}}}
  fw1..2:
    site: site$n
    role: firewall
    interfaces: {lan: {address: 10.0.0.25$n/24}, wan: {address: 198.18.$n.2/24, gateway: 198.18.$n.1}}
  vps: {site: cloud, role: arbiter, interfaces: {eth0: {address: 198.18.9.2/24, gateway: 198.18.9.1}}}
switches: {lan1..2: {site: site$n}}
cables:
  n1..2-lan: {ends: [n$n.eth0, lan$n]}
  fw1..2-lan: {ends: [fw$n.lan, lan$n]}
  fibre: {ends: [lan1, lan2], length: 300m}
uplinks:
  line1..2: {from: fw$n.wan, to: internet}
  vps-line: {from: vps.eth0, to: internet}
addresses:
  gw: {kind: keepalived, address: 10.0.0.254/24, over: lan, holders: {fw1: {priority: 150}, fw2: {priority: 100}}, track: wan}
stack:
  preset: proxmox-ve-9
  corosync:
    links: [{over: eth0}]
    quorum: {device: {net: {host: vps}}}
requirements: {purpose: two-sites-ha}
`;

export const WITHOUT_WITNESS = SHARED_GATEWAY.replaceAll(/.*vps.*\n/g, '');
