/** Three rented nodes, written one by one, with a VLAN for their guests. */
type Layout = {
	readonly preset?: string;
	/** Further keys of each guest. */
	readonly guest?: string;
	/** Edits the lines of the last node. */
	readonly slip?: readonly [string | RegExp, string];
	/** Further entries, by section. */
	readonly more?: Partial<Record<'interfaces' | 'servers' | 'uplinks' | 'services', string>>;
};

export function atHoster({
	preset = 'hetzner-vswitch',
	guest = '',
	slip = ['', ''],
	more = {},
}: Layout = {}): string {
	const each = (linesOf: (n: number) => string): string =>
		linesOf(1) + linesOf(2) + linesOf(3).replace(...slip);
	const servers = each(
		n => `
  n${n}:
    interfaces:
      eth0: {address: 192.0.2.${8 * n + 2}/29, gateway: 192.0.2.${8 * n + 1}}
      vlan: {kind: vlan, of: eth0, tag: 4020, mtu: 1400}
      vmbr1: {kind: bridge, ports: [vlan]}
      ${more.interfaces ?? ''}`,
	);
	const uplinks = each(
		n => `
  n${n}-out: {from: n${n}.eth0, to: outside, rate: 1Gbit}
  n${n}-in: {from: n${n}.vlan, to: inside, rate: 1Gbit}`,
	);
	return `schemaVersion: 1
name: hosted
providers: {outside: {preset: routed}, inside: {preset: ${preset}}}
servers:${servers}
  ${more.servers ?? ''}
uplinks:${uplinks}
  ${more.uplinks ?? ''}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}]}}
services:
  app1..6: {server: n1..3, highlyAvailable: true, replication: {to: [n1..3]}, ${guest}}
  ${more.services ?? ''}
traffic: {migration: {limit: 100Mbit}, replication: {limit: 100Mbit}}
requirements: {purpose: company-ha}
`;
}

export const NAT_BRIDGE = {interfaces: 'nat: {kind: bridge, ports: [], address: 10.7.0.1/24}'};
