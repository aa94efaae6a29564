/** Nodes on one switch, whose corosync runs through a mesh of this kind, or on the switch itself. */
export function meshDesign(nodeCount: number, kind: 'tinc' | 'wireguard' | null): string {
	const all = `node1..${nodeCount}`;
	const vpn = `vpn: {kind: ${kind}, members: [${all}], subnet: 10.2.0.0/24, addresses: {${all}: 10.2.0.1..${nodeCount}}, mtu: 1400}`;
	return `schemaVersion: 2
name: mesh
servers: {${all}: {interfaces: {eth0: {address: 10.1.0.$n/24}}}}
switches: {lan: {}}
cables: {${all}-lan: {ends: [node$n.eth0, lan], rate: 10Gbit}}
${kind === null ? '' : `overlays: {${vpn}}`}
stack: {preset: proxmox-ve-8, corosync: {links: [{over: ${kind === null ? 'eth0' : 'vpn'}}]}}
`;
}
