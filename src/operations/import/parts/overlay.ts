/** A VPN as the design's overlay: who is in it, what it runs over, and its daemon's own options. */
import {partition} from 'es-toolkit/array';
import {isIpv6} from '../../../core/address-family.ts';
import {intersects} from '../../../core/lists.ts';
import type {OverlaySpec} from '../../../model/design/design.types.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import {isOnLink, subnetsOf, withoutPrefixLength, withPrefixLength} from '../addresses.ts';
import {addressesOfNode, holderOf} from '../cluster/stack.ts';
import {isPeer, type VpnEnd, type ImportedTunnel} from '../cluster/tunnels.ts';
import type {Notes} from '../../../model/draft/import-notes.ts';
import {formatOverKey} from '../cluster/ways.ts';
import {findNamed} from '../named.ts';
import {cite} from '../notes.ts';
import {recordOf, stated, unlessEmpty} from '../stated.ts';
import {importOverlayKind} from './overlay-kind.ts';

export function importOverlays(
	tunnels: readonly ImportedTunnel[],
	nodes: readonly ImportedNode[],
	notes: Notes,
): Record<string, OverlaySpec> {
	return Object.fromEntries(inOrder(tunnels.map(tunnel => overlayOf(tunnel, nodes, notes))));
}

/** A tunnel that runs over another one stands behind it in a design. */
function inOrder(
	overlays: readonly (readonly [string, OverlaySpec])[],
): readonly (readonly [string, OverlaySpec])[] {
	const devices = overlays.map(([, {device}]) => device);
	const isOverTunnel = ([, {underlay}]: (typeof overlays)[number]): boolean =>
		intersects(typeof underlay === 'string' ? [underlay] : Object.values(underlay ?? {}), devices);
	return partition(overlays, overlay => !isOverTunnel(overlay)).flat();
}

function overlayOf(
	{device, ends}: ImportedTunnel,
	nodes: readonly ImportedNode[],
	notes: Notes,
): readonly [string, OverlaySpec] {
	const name = nameOf(ends, device);
	cite(notes, ['overlays', name], ends[0]?.iface.from);
	const inner = recordOf(ends, end => [end.node.name, innerAddress(end, ends)]);
	const addresses = unlessEmpty(
		recordOf(Object.entries(inner), ([node, address]) => [node, withoutPrefixLength(address)]),
	);
	const ways = recordOf(ends, end => [end.node.name, underlayOf(end, {ends, nodes})]);
	return [
		name,
		stated<OverlaySpec>({
			...importOverlayKind({name, ends}, notes),
			device,
			subnet: addresses && subnetAround(Object.values(inner)),
			addresses,
			underlay: Object.keys(ways).length === ends.length ? formatOverKey(ways) : unlessEmpty(ways),
			mtu: ends.find(({iface}) => iface.mtu !== null)?.iface.mtu,
		}),
	];
}

function nameOf(ends: readonly VpnEnd[], device: string): string {
	const network = ends.find(({config}) => config !== null)?.config?.network ?? device;
	return /^[A-Za-z0-9][\w-]{0,62}$/.test(network) ? network : device;
}

/** Returns an end's address inside the tunnel. A file for `wg setconf` has only the peers' addresses, so it may come from a peer's file. */
function innerAddress({node, iface, config}: VpnEnd, ends: readonly VpnEnd[]): string | null {
	const outside = addressesOfNode(node);
	const addressFromPeers = ends
		.flatMap(other => (other.node === node ? [] : (other.config?.peers ?? [])))
		.find(
			({endpoint, port}) =>
				endpoint !== null && outside.includes(endpoint) && port === config?.port,
		)
		?.addresses.find(address => /\/(32|128)$/.test(address));
	return iface.addresses[0] ?? addressFromPeers ?? null;
}

/** Returns the first subnet that holds all addresses: one that they state, or else a common size around them, as for /32 addresses. */
function subnetAround(addresses: readonly string[]): string {
	const [first = ''] = addresses;
	const subnetAddresses = addresses.filter(text => !/\/(32|128)$/.test(text));
	const lengths = isIpv6(first) ? [64, 48, 32] : [24, 16, 8];
	const subnets = subnetsOf([
		...subnetAddresses,
		...lengths.map(length => withPrefixLength(first, length)),
	]);
	return (
		subnets.find(subnet => addresses.every(address => isOnLink(address, subnet))) ??
		subnets[0] ??
		''
	);
}

/** The interface whose address it binds to, or that the others send to. */
function underlayOf(
	end: VpnEnd,
	{ends, nodes}: {readonly ends: readonly VpnEnd[]; readonly nodes: readonly ImportedNode[]},
): string | undefined {
	const node = findNamed(nodes, end.node.name) ?? end.node;
	const endpointsFromPeers = ends.flatMap(({config}) =>
		config !== null && isPeer(config, end)
			? config.peers.flatMap(({endpoint}) => endpoint ?? [])
			: [],
	);
	return [end.config?.local ?? '', ...endpointsFromPeers]
		.map(address => holderOf(node, address)?.name)
		.find(name => name !== undefined);
}
