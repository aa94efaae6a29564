/** The interfaces that the traffic of an interface passes on its own server. */
import type {Network, Port, PortRef} from '../network.types.ts';
import {LOOPBACK} from '../routing.types.ts';
import {deviceOf, namesBelow, type Plug, plugAt} from './lookup.ts';
import type {Ring} from '../cluster.types.ts';

/** Returns the interface and all beneath it, through VLANs, bridges, bonds, tunnels and a routed mesh. Upper ones come first. */
export function portsBeneath(network: Network, {device, port}: PortRef): readonly Port[] {
	const {ports} = deviceOf(network, device);
	const tunnels = network.overlays
		.flatMap(({members}) => members)
		.filter(end => end.device === device);
	const mesh = network.routing?.servers.find(server => server.device === device);
	const names = new Set([port]);
	for (const name of names) {
		const over = ports.find(candidate => candidate.name === name)?.over;
		const below = name === LOOPBACK ? (mesh?.ports ?? []) : namesBelow(over);
		below.forEach(lower => names.add(lower));
		tunnels.filter(end => end.port === name).forEach(end => names.add(end.underlayPort));
	}
	return [...names].flatMap(name => ports.find(candidate => candidate.name === name) ?? []);
}

export const plugsBeneath = (network: Network, end: PortRef): readonly Plug[] =>
	portsBeneath(network, end).flatMap(({name}) => plugAt(network, {...end, port: name}) ?? []);

/** The cables through which these corosync links leave their nodes. */
export const cablesBeneathLinks = (network: Network, links: readonly Ring[]): ReadonlySet<string> =>
	new Set(
		links
			.flatMap(({addresses}) => addresses.flatMap(end => plugsBeneath(network, end)))
			.map(({cable}) => cable.id),
	);
