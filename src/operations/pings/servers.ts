/** Which servers of a design a ping ran between, as far as its addresses and names tell. */
import type {Network, Server} from '../../model/network/network.types.ts';
import {lookupOf, serversOf} from '../../model/network/queries/lookup.ts';
import {pathTo} from '../../model/network/queries/path.ts';
import {parseAddress} from '../../model/network/subnet.ts';
import type {PingRun} from './output/ping-run.types.ts';

/** A server, and the address by which it was found. That is `null` if it was found by its name. */
export type PingEnd = {readonly server: Server; readonly address: string | null};

/** Finds a server by one of its addresses, or else by its name, with or without a domain. */
export function endNamed(network: Network, names: readonly string[]): PingEnd | null {
	const servers = serversOf(network);
	for (const name of names) {
		const address = parseAddress(name.replace(/%.*/, ''), 'host')?.address ?? null;
		const id =
			address === null ? name.split('.')[0] : lookupOf(network).serverPorts.get(address)?.device;
		const server = servers.find(candidate => candidate.id.toLowerCase() === id?.toLowerCase());
		if (server !== undefined) return {server, address};
	}
	return null;
}

/** Returns the server that sent a run, or `null` if several may have. `all` are the text's runs. */
export function senderOf(network: Network, run: PingRun, all: readonly PingRun[]): Server | null {
	// A sender that is named, and is no server of the design, may be somebody's laptop.
	if (run.from.length > 0) return endNamed(network, run.from)?.server ?? null;
	const to = endNamed(network, run.to);
	// omping is given all nodes, and lists the others.
	const targets =
		run.program === 'omping' ? all.map(({to: names}) => endNamed(network, names)) : [to];
	const address = to?.address ?? null;
	const candidates = serversOf(network).filter(
		({id}) =>
			targets.every(target => target?.server.id !== id) &&
			(address === null || pathTo(network, {from: id, address}) !== null),
	);
	return candidates.length === 1 ? (candidates[0] ?? null) : null;
}

/** Returns whether a name of `between` is the server's own or its site's. */
export const standsFor = (name: string, {id, site}: Server): boolean =>
	name === id || name === site;

/** Returns the ends of a run if it ran between the pair, as far as the text shows. */
export function endsWithin(
	network: Network,
	run: PingRun,
	[first, other]: readonly [string, string],
): {readonly from: Server; readonly to: PingEnd} | null {
	const to = endNamed(network, run.to);
	if (to === null || !(standsFor(first, to.server) || standsFor(other, to.server))) return null;
	const sender = standsFor(other, to.server) ? first : other;
	const named = endNamed(network, run.from)?.server;
	const from = (named === undefined ? serversOf(network) : [named]).find(
		server => server !== to.server && standsFor(sender, server),
	);
	return from === undefined ? null : {from, to};
}
