/**
 * Reads the tunnels that /etc/network/interfaces makes itself: VXLAN of ifupdown2 and of Proxmox’s SDN, GRE ports of
 * Open vSwitch.
 */
import type {TunnelEndConfig} from '../facts.types.ts';
import {emptyTunnel, peerOf} from './_interface.ts';
import {countOf} from './_options.ts';

export const TUNNEL_OPTIONS = [
	'vxlan-id',
	'vxlan-port',
	'vxlan-local-tunnelip',
	'vxlan-remoteip',
	'vxlan-physdev',
	'vxlan-learning',
	'ovs-tunnel-type',
	'ovs-tunnel-options',
	'ovs-extra',
];

export function stanzaTunnel(
	device: string,
	read: (key: string) => string | null,
): TunnelEndConfig | null {
	const vni = read('vxlan-id');
	if (vni !== null) {
		return {
			...emptyTunnel('vxlan', device),
			local: read('vxlan-local-tunnelip'),
			port: countOf(read('vxlan-port')),
			peers: (read('vxlan-remoteip') ?? '')
				.split(/\s+/)
				.filter(Boolean)
				.map(endpoint => peerOf({endpoint})),
			options: new Map([['vni', vni]]),
		};
	}
	const options = read('ovs-tunnel-options') ?? '';
	const option = (name: string): string | null =>
		new RegExp(`options:${name}=(\\S+)`).exec(options)?.[1] ?? null;
	const remote = option('remote_ip');
	if (read('ovs-tunnel-type') !== 'gre' || remote === null) {
		return null;
	}
	const key = option('key');
	const bfd = [...(read('ovs-extra') ?? '').matchAll(/\bbfd:(\w+)=(\w+)/g)].map(
		([, name = '', value = '']) => [`bfd:${name}`, value] as const,
	);
	return {
		...emptyTunnel('gre', device),
		local: option('local_ip'),
		peers: [peerOf({endpoint: remote})],
		options: new Map([...(key === null ? [] : [['key', key] as const]), ...bfd]),
	};
}
