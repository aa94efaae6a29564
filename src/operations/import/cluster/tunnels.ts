/**
 * VPNs that join the nodes: ends that name each other's addresses, or have an address in one subnet, are of one VPN. It has one
 * interface name in a design, so that nodes that call it differently get the commonest.
 */
import {range} from 'es-toolkit/math';
import type {Interface, TunnelEndConfig, TunnelPeer} from '../facts.types.ts';
import {renamed} from '../formats/_interface.ts';
import {byFrequency} from '../named.ts';
import type {ImportedNode} from './cluster.types.ts';
import {isInAny, isSingle, withPrefixLength} from '../addresses.ts';
import {connectedGroups} from './networks.ts';
import {addressesOfNode, mapInterfaces} from './stack.ts';
import {tunnelEnds} from './tunnel-ends.ts';

export type VpnEnd = {
	readonly node: ImportedNode;
	readonly iface: Interface;
	/** `null`: only its interface is known. */
	readonly config: TunnelEndConfig | null;
};

/** The ends of one VPN. */
export type ImportedTunnel = {readonly device: string; readonly ends: readonly VpnEnd[]};

export function joinTunnels(nodes: readonly ImportedNode[]): {
	readonly nodes: readonly ImportedNode[];
	readonly tunnels: readonly ImportedTunnel[];
} {
	const ends = nodes.flatMap(node => {
		const configs = tunnelEnds(node.facts);
		return node.interfaces
			.filter(({kind}) => kind === 'tunnel')
			.map(iface => ({
				node,
				iface,
				config: configs.find(({device}) => device === iface.name) ?? null,
			}));
	});
	const tunnels = named(connectedGroups(ends, isJoined).filter(group => group.length > 1));
	const joined = nodes.map(node => {
		const nameOf = (name: string): string =>
			tunnels.find(tunnel => tunnel.ends.some(end => end.node === node && end.iface.name === name))
				?.device ?? name;
		return mapInterfaces(node, iface => ({...renamed(iface, nameOf), of: iface.of}));
	});
	return {nodes: joined, tunnels};
}

/** The kinds of tunnel in which every node names every other. In the rest, two ends name each other, or clients name their server. */
const MESHES = ['wireguard', 'tinc', 'vxlan'];

function isJoined(end: VpnEnd, other: VpnEnd): boolean {
	if (end.node === other.node) {
		return false;
	}
	const [a, b] = [end.config, other.config];
	if (a === null || b === null) {
		return isInOneSubnet(end, other);
	}
	const hasSameSettings =
		a.kind === b.kind && ['vni', 'key'].every(key => a.options.get(key) === b.options.get(key));
	const namesOtherEnd = [
		...(a.peers.length === 0 ? [] : [isPeer(a, other)]),
		...(b.peers.length === 0 ? [] : [isPeer(b, end)]),
	];
	const isNamed = MESHES.includes(a.kind)
		? namesOtherEnd.includes(true)
		: !namesOtherEnd.includes(false);
	return hasSameSettings && ((namesOtherEnd.length > 0 && isNamed) || isInOneSubnet(end, other));
}

function isInOneSubnet(end: VpnEnd, other: VpnEnd): boolean {
	// Tailscale and its like give each machine an address by itself.
	const isHost = ({iface}: VpnEnd): boolean => iface.addresses.some(isSingle);
	if (end.iface.name === other.iface.name && isHost(end) && isHost(other)) {
		return true;
	}
	return other.iface.addresses.some(held => isInAny(held, end.iface.addresses));
}

/** Whether the one's configuration names the other's end: by its address outside or inside the tunnel, or by name. */
export function isPeer({peers, kind}: TunnelEndConfig, end: VpnEnd): boolean {
	const isNamed = ({name, port}: TunnelPeer): boolean =>
		kind === 'tinc' && name !== null && isTincNode(end.config, {name, port});
	const isInside = ({addresses}: TunnelPeer): boolean =>
		end.iface.addresses.some(held => addresses.includes(withPrefixLength(held)));
	return peers.some(peer => isOutside(peer, end) || isNamed(peer) || isInside(peer));
}

/** Whether the peer's packets go to the address and the port that the other end listens on. */
function isOutside({endpoint, port}: TunnelPeer, {node, config}: VpnEnd): boolean {
	const bound = config?.local ?? null;
	const addresses = bound === null ? addressesOfNode(node) : [bound];
	const listens = config?.port ?? null;
	return (
		endpoint !== null &&
		addresses.includes(endpoint) &&
		(port === null || listens === null || port === listens)
	);
}

/** tinc(8): 655 where no port is written. */
const TINC_PORT = 655;

const isTincNode = (
	config: TunnelEndConfig | null,
	{name, port}: Pick<TunnelPeer, 'name' | 'port'>,
): boolean =>
	name === config?.options.get('name') && (port ?? TINC_PORT) === (config.port ?? TINC_PORT);

/** The commonest name, unless another VPN of the same nodes has it. */
function named(groups: readonly (readonly VpnEnd[])[]): readonly ImportedTunnel[] {
	const taken = new Set<string>();
	return groups.map(ends => {
		const isFree = (name: string): boolean =>
			ends.every(({node}) => !taken.has(`${node.name} ${name}`));
		const further = range(64).map(index => `vpn${index}`);
		const device =
			[...byFrequency(ends.map(({iface}) => iface.name)), ...further].find(isFree) ?? 'vpn';
		for (const {node} of ends) taken.add(`${node.name} ${device}`);
		return {device, ends};
	});
}
