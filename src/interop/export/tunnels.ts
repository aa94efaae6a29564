/**
 * Tunnels that the kernel or Open vSwitch makes, as files for /etc/network/interfaces.d: so they are there after a boot, before
 * corosync starts. VPNs with a daemon have their own files.
 */
import {bfdColumns} from '../../overlays/_bfd.ts';
import {routeCommands} from '../../overlays/_common.ts';
import type {Network, Overlay, OverlayMember} from '../../network/network.types.ts';

/** `null`: a daemon makes it. */
export function tunnelStanza(
	{devices}: Network,
	overlay: Overlay,
	me: OverlayMember,
): string | null {
	const {options, subnet, innerMtuBytes} = overlay;
	const bridge = devices
		.find(({id}) => id === me.device)
		?.ports.find(({over}) => over?.kind === 'bridge' && over.ports.includes(me.port));
	const peers = overlay.tunnels
		.filter(({a, b}) => a === me.device || b === me.device)
		.flatMap(({a, b}) => (a === me.device ? b : a))
		.flatMap(peer => overlay.members.find(({device}) => device === peer) ?? [])
		.map(({underlayAddress}) => underlayAddress);
	const made = madeBy(overlay, {me, peers, bridge: bridge?.name ?? ''});
	if (made === null) {
		return null;
	}
	const [, prefixLength = ''] = subnet?.split('/') ?? [];
	const lines = [
		...(me.address === null ? [] : [`address ${me.address}/${prefixLength}`]),
		`${options.kind === 'gre' ? 'ovs_mtu' : 'mtu'} ${String(innerMtuBytes)}`,
		...made,
		...routeCommands({devices}, me).map(command => `up ${command}`),
	];
	const method = me.address === null ? 'manual' : 'static';
	const head = [`auto ${me.port}`, `iface ${me.port} inet ${method}`];
	return `${[...head, ...lines.map(line => `\t${line}`)].join('\n')}\n`;
}

type Place = {
	readonly me: OverlayMember;
	readonly peers: readonly string[];
	readonly bridge: string;
};

function madeBy({options, bfd}: Overlay, {me, peers, bridge}: Place): readonly string[] | null {
	const {port, underlayAddress} = me;
	switch (options.kind) {
		case 'wireguard':
			return [
				`pre-up ip link add ${port} type wireguard`,
				`pre-up wg setconf ${port} /etc/wireguard/${port}.conf`,
				`post-down ip link delete ${port}`,
			];
		case 'vxlan':
			return [
				`vxlan-id ${String(options.vni)}`,
				`vxlan-port ${String(options.port)}`,
				`vxlan-local-tunnelip ${underlayAddress}`,
				...peers.map(peer => `vxlan-remoteip ${peer}`),
			];
		case 'gre': {
			const key = options.key === null ? [] : [`options:key=${String(options.key)}`];
			const ends = [`options:remote_ip=${peers[0] ?? ''}`, `options:local_ip=${underlayAddress}`];
			return [
				...['ovs_type OVSTunnel', `ovs_bridge ${bridge}`, 'ovs_tunnel_type gre'],
				`ovs_tunnel_options ${[...ends, ...key].join(' ')}`,
				...(bfd === null ? [] : [`ovs_extra set interface ${port} ${bfdColumns(bfd).join(' ')}`]),
			];
		}
		case 'openvpn':
		case 'openvpn-p2p':
		case 'tinc':
		case 'tailscale':
		case 'zerotier':
			return null;
	}
}
