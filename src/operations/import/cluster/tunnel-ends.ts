/** Assembles a machine's tunnel ends from the daemon's configuration, its up script and tinc's host files. */
import type {MachineFacts, Interface, Sourced, TunnelEndConfig} from '../facts.types.ts';
import {emptyInterface, peerOf} from '../formats/_interface.ts';
import {baseName} from '../formats/_options.ts';
import {findNamed, hasNamed} from '../named.ts';

export const tunnelEnds = (facts: MachineFacts): readonly Sourced<TunnelEndConfig>[] =>
	facts.tunnels.map(written => {
		const script = scriptOf(written, facts);
		const end = written.kind === 'tinc' ? withHosts(written, facts) : written;
		return {
			...end,
			from: written.from,
			addresses: [...end.addresses, ...(script?.addresses ?? [])],
			mtu: end.mtu ?? script?.mtu ?? null,
			options:
				script?.routesMulticast === true
					? new Map(end.options).set('multicast-route', 'yes')
					: end.options,
		};
	});

function scriptOf({script}: TunnelEndConfig, {tunnelScripts: scripts}: MachineFacts) {
	if (script === null) {
		return undefined;
	}

	const [sameName, ...others] = scripts.filter(({path}) => baseName(path) === baseName(script));
	return (
		scripts.find(({path}) => path.endsWith(script)) ?? (others.length === 0 ? sameName : undefined)
	);
}

/** Adds the addresses of tinc's peers, each of which has its own host file. */
function withHosts(end: TunnelEndConfig, {tincHosts}: MachineFacts): TunnelEndConfig {
	const folder = end.script?.replace(/\/tinc-up$/, '');
	const hosts = tincHosts.filter(host => host.folder === folder);
	const tincName = end.options.get('name');
	return {
		...end,
		port: end.port ?? findNamed(hosts, tincName)?.port ?? null,
		peers: [
			...hosts
				.filter(({name}) => name !== tincName)
				.map(({name, address, port}) => peerOf({name, endpoint: address, port})),
			...end.peers.filter(({name}) => !hasNamed(hosts, name)),
		],
		options: new Map(end.options).set('connectto', end.peers.map(({name}) => name).join(' ')),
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
	tunnelEnds(facts).flatMap(({kind, device, addresses, mtu, from}) =>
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

/** Returns the tunnels that up scripts add to a bridge. */
export const tunnelsInBridge = (bridge: string, facts: MachineFacts): readonly string[] =>
	facts.tunnels.flatMap(end => (scriptOf(end, facts)?.bridge === bridge ? (end.device ?? []) : []));
