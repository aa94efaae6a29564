/** Assembles a machine's tunnel ends from the daemon's configuration, its up script and tinc's host files. */
import type {MachineFacts, Interface, Sourced, TunnelEndConfig} from '../facts.types.ts';
import {emptyInterface} from '../formats/_interface.ts';
import {baseName} from '../formats/_options.ts';

export const tunnelEnds = (facts: MachineFacts): readonly Sourced<TunnelEndConfig>[] =>
	facts.tunnels.map(({value, from}) => {
		const script = scriptOf(value, facts);
		const end = value.kind === 'tinc' ? withHosts(value, facts) : value;
		return {
			value: {
				...end,
				addresses: [...end.addresses, ...(script?.addresses ?? [])],
				mtu: end.mtu ?? script?.mtu ?? null,
				options: new Map([
					...end.options,
					...(script?.routesMulticast === true ? [['multicast-route', 'yes'] as const] : []),
				]),
			},
			from,
		};
	});

function scriptOf({script}: TunnelEndConfig, {tunnelScripts}: MachineFacts) {
	if (script === null) {
		return undefined;
	}
	const scripts = tunnelScripts.map(({value}) => value);
	const [sameName, ...others] = scripts.filter(({path}) => baseName(path) === baseName(script));
	return (
		scripts.find(({path}) => path.endsWith(script)) ?? (others.length === 0 ? sameName : undefined)
	);
}

/** Adds the addresses of tinc's peers, each of which has its own host file. */
function withHosts(end: TunnelEndConfig, {tincHosts}: MachineFacts): TunnelEndConfig {
	const folder = end.script?.replace(/\/tinc-up$/, '');
	const hosts = tincHosts.map(({value}) => value).filter(host => host.folder === folder);
	const tincName = end.options.get('name');
	return {
		...end,
		port: end.port ?? hosts.find(({name}) => name === tincName)?.port ?? null,
		peers: [
			...hosts
				.filter(({name}) => name !== tincName)
				.map(({name, address, port}) => ({name, endpoint: address, port, addresses: []})),
			...end.peers.filter(({name}) => hosts.every(host => host.name !== name)),
		],
		options: new Map([
			...end.options,
			['connectto', end.peers.flatMap(({name}) => name ?? []).join(' ')],
		]),
	};
}

const MADE_BY = {
	wireguard: 'wireguard',
	openvpn: 'tap',
	tinc: 'tap',
	gre: 'other',
	vxlan: 'other',
} as const;

/** Returns the interfaces that tunnel daemons create, which /etc/network/interfaces may not mention. */
export const tunnelInterfaces = (facts: MachineFacts): readonly Interface[] =>
	tunnelEnds(facts).flatMap(({value: {kind, device, addresses, mtu}, from}) =>
		device === null
			? []
			: [
					{
						...emptyInterface(device, from),
						kind: 'tunnel' as const,
						tunnel: MADE_BY[kind],
						addresses,
						mtu,
					},
				],
	);

/** Returns the tunnels that up scripts add to each bridge. */
export const bridgedTunnels = (facts: MachineFacts): ReadonlyMap<string, readonly string[]> => {
	const pairs = facts.tunnels.flatMap(({value}) => {
		const bridge = scriptOf(value, facts)?.bridge ?? null;
		return bridge === null || value.device === null ? [] : [{bridge, device: value.device}];
	});
	return new Map(
		pairs.map(({bridge}) => [
			bridge,
			pairs.filter(pair => pair.bridge === bridge).map(({device}) => device),
		]),
	);
};
