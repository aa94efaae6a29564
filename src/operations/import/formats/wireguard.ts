/** Reads the configuration file of wg(8) and wg-quick(8), without its keys. */
import {partition} from 'es-toolkit/array';
import {isSingle, withoutPrefixLength} from '../addresses.ts';
import type {Format, Option, TunnelPeer} from '../facts.types.ts';
import {findNamed} from '../named.ts';
import type {SubnetRoute} from '../routing.types.ts';
import {emptyTunnel, peerOf} from './_interface.ts';
import {groupIn, hasLines} from './_lines.ts';
import {
	countOf,
	endpointOf,
	firstOf,
	iniOptions,
	iniSections,
	optionMap,
	optionValuesOf,
} from './_options.ts';

export const wireguardFormat: Format = {
	name: 'WireGuard',
	command: /^cat \/etc\/wireguard\/\S+\.conf$/,
	starts: /^\[Interface\]$/,
	isLike: hasLines(/^\s*\[Interface\]/, /^\s*(PrivateKey|ListenPort|AllowedIPs)\s*=/i),
	keys: {
		of: iniOptions,
		used: 'listenport address mtu table endpoint allowedips persistentkeepalive',
		irrelevant: '(private|public|preshared)key dns fwmark saveconfig (pre|post)(up|down)',
	},
	read: excerpt => {
		const sections = iniSections(excerpt);
		const interfaceSection = findNamed(sections, 'Interface');
		if (interfaceSection === undefined) {
			return {};
		}
		const {options, from} = interfaceSection;
		const peers = sections.filter(({name}) => name === 'Peer').map(peer => peer.options);
		const tunnel = {
			...emptyTunnel('wireguard', groupIn(excerpt.path, /([^/]+)\.conf$/) ?? 'wg0'),
			addresses: listOf(options, 'address'),
			mtu: countOf(firstOf(options, 'mtu')),
			port: countOf(firstOf(options, 'listenport')),
			peers: peers.map(peer =>
				peerOf({...endpointOf(firstOf(peer, 'endpoint')), addresses: listOf(peer, 'allowedips')}),
			),
			options: optionMap(
				peers
					.flat()
					.filter(({key}) => key === 'persistentkeepalive')
					.slice(0, 1),
			),
			from,
		};
		// Only wg-quick knows `Address`, and only it makes routes.
		const makesRoutes = tunnel.addresses.length > 0 && firstOf(options, 'table') !== 'off';
		const routes = makesRoutes ? tunnel.peers.flatMap(routesTo) : [];
		return {tunnels: [tunnel], subnetRoutes: routes.map(route => ({...route, from}))};
	},
};

/** Returns a route for each subnet in a peer's `AllowedIPs`, through the peer's own address in that list. */
function routesTo({addresses}: TunnelPeer): readonly SubnetRoute[] {
	const [[via], subnets] = partition(addresses, isSingle);
	return via === undefined ? [] : subnets.map(subnet => ({subnet, via: withoutPrefixLength(via)}));
}

/** Splits comma-separated values, which may be spread over several lines. */
const listOf = (options: readonly Option[], key: string): readonly string[] =>
	optionValuesOf(options, key)
		.flatMap(value => value.split(/\s*,\s*/))
		.filter(Boolean);
