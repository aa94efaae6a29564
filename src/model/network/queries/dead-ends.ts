/** Finds interfaces that lead nowhere on one node, while the same interface of another node does. If none does, that may be intended. */
import {memoize} from '../../../core/memoize.ts';
import type {Network, PortRef} from '../network.types.ts';
import {
	cableOf,
	deviceOf,
	hasPort,
	memberIds,
	namesBelow,
	portKey,
	portOf,
	portRefsOf,
} from './lookup.ts';

type DeadEnd = {
	/** Where the frames end: at a bridge without ports, or at a VLAN that is in none of the hoster's networks. */
	readonly last: PortRef;
	/** The counterpart on another node, which does lead somewhere. */
	readonly model: PortRef;
};

export function deadEndAt(network: Network, port: PortRef): DeadEnd | undefined {
	const all = deadEnds(network);
	return all.size === 0 ? undefined : all.get(portKey(port));
}

const deadEnds = memoize((network: Network): ReadonlyMap<string, DeadEnd> => {
	const ends = memberIds(network)
		.flatMap(node => portRefsOf(network, node))
		.map(port => ({port, last: findLastPort(network, port)}));
	const connected = ends.filter(({last}) => last === undefined).map(({port}) => port);
	return new Map(
		ends.flatMap(({port, last}) => {
			const counterpart = last && counterpartAmong(network, port, connected);
			return last && counterpart ? [[portKey(port), {last, model: counterpart}] as const] : [];
		}),
	);
});

/** A counterpart has the same name, or is the network of the same guest. */
function counterpartAmong(
	{workload}: Network,
	port: PortRef,
	candidates: readonly PortRef[],
): PortRef | undefined {
	const guest = workload.services.find(({users}) => hasPort(users?.ports ?? [], port));
	return candidates.find(
		candidate => candidate.port === port.port || hasPort(guest?.users?.ports ?? [], candidate),
	);
}

/** Returns `undefined` if the port's frames get to a NIC, a tunnel or an uplink. A routed network takes no tagged frames. */
function findLastPort(network: Network, port: PortRef): PortRef | undefined {
	const {cable, over} = portOf(network, port);
	if (cable !== null || over === null) {
		return undefined;
	}
	const below = namesBelow(over).map(name => ({...port, port: name}));
	if (below.length === 0 || (over.kind === 'vlan' && below.every(nic => isRouted(network, nic)))) {
		return port;
	}
	const lasts = below.map(lower => findLastPort(network, lower));
	return lasts.includes(undefined) ? undefined : lasts[0];
}

function isRouted(network: Network, nic: PortRef): boolean {
	const {cable} = portOf(network, nic);
	return cable !== null && deviceOf(network, cableOf(network, cable).b.device).kind === 'router';
}
