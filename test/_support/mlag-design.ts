/** Servers with Linux bonds to switches that act as one. */

type Options = {
	/** The settings of every switch. */
	readonly switches: string;
	/** For each server, the numbers of the switches that its two NICs lead to. */
	readonly servers: readonly (readonly [number, number])[];
	readonly peerLinks: readonly (readonly [number, number])[];
	readonly mode?: string;
};

/** Server `n1` has 10.0.0.1 on a bridge over its bond and 10.5.0.1 in VLAN 5; its cables are `n1-a` and `n1-b`. */
export function mlagDesign({
	switches,
	servers,
	peerLinks,
	mode = '802.3ad, lacpRate: fast',
}: Options): string {
	const server = (number: number): string => `
  n${number}:
    interfaces:
      eth0: {}
      eth1: {}
      bond0: {kind: bond, ports: [eth0, eth1], mode: ${mode}}
      vmbr0: {kind: bridge, ports: [bond0], address: 10.0.0.${number}/24}
      san: {kind: vlan, of: vmbr0, tag: 5, address: 10.5.0.${number}/24}`;
	const cables = [
		...servers.flatMap(([a, b], index) => [
			`n${index + 1}-a: {ends: [n${index + 1}.eth0, sw${a}]}`,
			`n${index + 1}-b: {ends: [n${index + 1}.eth1, sw${b}]}`,
		]),
		...peerLinks.map(([a, b], index) => `peer${index + 1}: {ends: [sw${a}, sw${b}]}`),
	];
	const numbers = [...new Set([...servers, ...peerLinks].flat())];
	return `
schemaVersion: 1
name: mlag
title: Bonds to several switches
servers:${servers.map((_, index) => server(index + 1)).join('')}
switches: {${numbers.map(number => `sw${number}: {${switches}}`).join(', ')}}
cables: {${cables.join(', ')}}
stack: {preset: none}
requirements: {profile: none}
`;
}

/** n1 and n2 are dual-homed; o1 has one cable to the primary, o2 to the secondary. */
export const pairWithOrphans = (settings: string): string => `schemaVersion: 1
name: pair
title: A pair
servers:
  n1..2:
    interfaces:
      eth0..1: {}
      bond0: {kind: bond, ports: [eth0, eth1], mode: 802.3ad, address: 10.3.0.$n/24}
  o1..2: {role: bystander, interfaces: {eth0: {address: 10.3.0.11..12/24}}}
stack: {preset: corosync-3}
switches:
  sw1..2: {${settings}}
cables:
  a1..2: {ends: [n$n.eth0, sw1]}
  b1..2: {ends: [n$n.eth1, sw2]}
  c1..2: {ends: [o$n.eth0, sw$n]}
  peer: {ends: [sw1, sw2]}
`;

/** Two balancers share an address on their LACP bonds to an MLAG pair. `lb2` is the better holder. */
export const balancersOnPair = (kind: 'keepalived' | 'ucarp', over = 'bond0'): string => `
schemaVersion: 2
name: balancers
servers:
  lb1..2:
    interfaces:
      eth0: {}
      eth1: {}
      bond0: {kind: bond, ports: [eth0, eth1], mode: 802.3ad, lacpRate: fast, address: 10.0.0.$n/24}
      dmz: {kind: vlan, of: bond0, tag: 5, address: 10.5.0.$n/24}
switches:
  sw1..2: {mlag: core}
cables:
  lb1..2-a: {ends: [lb$n.eth0, sw1]}
  lb1..2-b: {ends: [lb$n.eth1, sw2]}
  peer: {ends: [sw1, sw2]}
addresses:
  vip:
    kind: ${kind}
    address: 10.${over === 'dmz' ? 5 : 0}.0.100/24
    over: ${over}
    holders: ${kind === 'ucarp' ? '{lb1: {advskew: 100}, lb2: {}}' : '{lb1: {priority: 100}, lb2: {priority: 150}}'}
stack: {preset: none}
`;
