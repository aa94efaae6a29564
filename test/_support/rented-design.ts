/** Three rented servers as a hoster delivers them. The second corosync link crosses the hoster's router. */

export const SINGLE_ADDRESS = 'address: 198.51.100.1$n/32, gateway: 100.64.0.1';
export const LINK_LOCAL_GATEWAY = 'address: "2001:db8:$n::2/64", gateway: "fe80::1"';

export const rentedDesign = (
	addressing = SINGLE_ADDRESS,
	links = '{over: eth1}, {over: vmbr0}',
): string => `
schemaVersion: 1
name: rented
providers: {hoster: {preset: routed}, vrack: {preset: ovh-vrack}}
servers:
  r1..3:
    interfaces:
      eth0: {}
      vmbr0: {kind: bridge, ports: [eth0], ${addressing}}
      eth1: {address: 10.8.0.$n/24}
uplinks:
  public1..3: {from: r$n.eth0, to: hoster}
  private1..3: {from: r$n.eth1, to: vrack}
stack:
  preset: proxmox-ve-9
  corosync: {links: [${links}]}
services:
  shop: {server: r1, users: hoster, highlyAvailable: true, replication: {to: [r2, r3]}}
requirements: {purpose: company-ha}
`;

/** Three servers of Hetzner Cloud. The private network is routed too: a /32, and a route through its router. */
export const CLOUD_DESIGN = `
schemaVersion: 1
name: cloud
providers: {public: {preset: routed}, private: {preset: hetzner-cloud}}
servers:
  r1..3:
    interfaces:
      eth0: {address: 198.51.100.1$n/32, gateway: 172.31.1.1}
      eth1: {address: 10.0.0.1$n/32, mtu: 1450}
    routes: {10.0.0.0/16: 10.0.0.1}
uplinks:
  public1..3: {from: r$n.eth0, to: public}
  private1..3: {from: r$n.eth1, to: private}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth1}]}
`;

/** Two nodes at one hoster and the third at another, with corosync in a WireGuard mesh. */
export const TWO_HOSTERS = `schemaVersion: 2
name: hobby
providers:
  hetzner: {preset: routed}
  netcup: {preset: routed}
sites:
  one: {place: nbg1}
  two: {place: Nuremberg}
servers:
  node1..2:
    site: one
    interfaces: {eth0: {address: 198.18.$n.2/24, gateway: 198.18.$n.1}}
  node3:
    site: two
    interfaces: {eth0: {address: 198.18.3.2/24, gateway: 198.18.3.1}}
uplinks:
  node1..2-public: {from: node$n.eth0, to: hetzner}
  node3-public: {from: node3.eth0, to: netcup}
overlays:
  vpn: {kind: wireguard, members: [node1..3], subnet: 10.2.0.0/24, addresses: {node1..3: 10.2.0.1..3}, underlay: eth0, mtu: 1400}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: vpn}]}
requirements: {purpose: home}
`;
