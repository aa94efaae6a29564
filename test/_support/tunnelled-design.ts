/** Three nodes whose Ceph and corosync share one overlay. The guests have a network of their own. */
type Options = {
	readonly kind?: string;
	readonly cableRate?: string;
	/** Further keys of the overlay, each with a leading comma. */
	readonly overlay?: string;
	readonly ringOver?: string;
};

export const tunnelledDesign = ({
	kind = 'tinc',
	cableRate = '25Gbit',
	overlay = '',
	ringOver = 'vpn',
}: Options = {}): string => `
schemaVersion: 1
name: tunnelled
servers:
  n1..3:
    resources: {cpuCores: 32, memory: 256GiB, disk: 8TB}
    interfaces:
      eth0: {address: 10.90.0.$n/24}
      eth1: {}
      vmbr0: {kind: bridge, ports: [eth1], address: 192.168.1.1$n/24}
switches: {back: {}, lan: {}}
cables:
  n1..3-back: {ends: [n$n.eth0, back], rate: ${cableRate}, oneWayDelay: 0.02ms}
  n1..3-lan: {ends: [n$n.eth1, lan], rate: 10Gbit, oneWayDelay: 0.02ms}
overlays:
  vpn: {kind: ${kind}, ${kind === 'openvpn' ? 'server: n1, clients: [n2, n3], clientToClient: true' : 'members: [n1, n2, n3]'},
    underlay: eth0, mtu: 1400, addedRtt: 0.2ms, subnet: 10.1.0.0/24, addresses: {n1: 10.1.0.1, n2: 10.1.0.2, n3: 10.1.0.3}${overlay}}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: ${ringOver}}]}
  ceph: {monitors: [n1..3], over: vpn, osds: {n1..3: 2}}
services:
  vm1..3: {server: n1..3, storage: ceph, highlyAvailable: true, memory: 16GiB, disk: 300GB, network: vmbr0}
requirements: {purpose: home-ha}
`;

/** The same over an underlay with jumbo frames. */
export const jumboTunnel = (kind: string, mtuBytes: number): string =>
	tunnelledDesign({kind})
		.replace('mtu: 1400', `mtu: ${mtuBytes}`)
		.replace('10.90.0.$n/24', '$&, mtu: 9000')
		.replace('back: {}', 'back: {mtu: 9000}');

/** The tunnel `vpn0` is a port of the bridge vmbr1, which has the addresses. `bridge` has further keys of it, like `overlay`. */
export const bridgedTunnel = (kind: string, {overlay = '', bridge = ''} = {}): string =>
	tunnelledDesign({kind, overlay: `, device: vpn0${overlay}`})
		.replace(/subnet: .*n3: 10\.1\.0\.3\}, /, '')
		.replace(
			'eth1: {}',
			`$&\n      vmbr1: {kind: bridge, ports: [vpn0], address: 10.1.0.$n/24${bridge}}`,
		)
		.replaceAll('over: vpn', 'over: vmbr1');
