/** Finds the addresses that a probe uses: those of a corosync link, of its underlay, or of the servers if there is no corosync. */
import type {Network, Server} from '../../model/network/network.types.ts';
import type {StackEnd} from '../../model/network/workload.types.ts';
import {nodesOf} from '../../model/workload/participants.ts';
import {pathTo} from '../../model/network/queries/path.ts';
import {serversOf} from '../../model/network/queries/lookup.ts';
import {sharedStores} from '../../model/workload/storage/index.ts';
import type {ProbePath} from './probe.types.ts';

/** Returns one end for each node in nodeid order, or an empty list if the path does not exist. */
export function pathEnds(network: Network, path: ProbePath): readonly StackEnd[] {
	if (path === 'servers') {
		return serverEnds(network);
	}
	const {cluster} = network;
	if (cluster === null) {
		return [];
	}
	const linkNumber = path === 'underlay' ? 0 : Number(path.slice('ring:'.length));
	const ring = cluster.rings.find(candidate => candidate.linkNumber === linkNumber);
	const ends = cluster.members.flatMap(
		({device}) => ring?.addresses.filter(address => address.device === device) ?? [],
	);
	return path === 'underlay' ? ends.map(end => beneath(network, end)) : ends;
}

/** Returns the underlay's end for an overlay's port, and any other end unchanged. */
function beneath({overlays}: Network, end: StackEnd): StackEnd {
	const member = overlays
		.flatMap(({members}) => members)
		.find(({device, port}) => device === end.device && port === end.port);
	return member === undefined
		? end
		: {device: end.device, port: member.underlayPort, address: member.underlayAddress};
}

/**
 * Returns the servers that share storage or an address, or else all servers. Storage addresses are preferred. Servers
 * that the first cannot reach are left out, because a design may have separate networks.
 */
function serverEnds(network: Network): readonly StackEnd[] {
	const servers = serversOf(network) as readonly Server[];
	const nodes = nodesOf(network);
	const storage = sharedStores(network).flatMap(store => store.ends);
	const ends = servers
		.filter(({id}) => nodes.includes(id))
		.flatMap(server => storage.find(({device}) => device === server.id) ?? firstEnd(server));
	const [first, ...others] = ends;
	return first === undefined
		? []
		: [
				first,
				...others.filter(({address}) => pathTo(network, {from: first.device, address}) !== null),
			];
}

function firstEnd({id, ports}: Server): readonly StackEnd[] {
	return ports
		.flatMap(port => port.addresses.map(({address}) => ({device: id, port: port.name, address})))
		.slice(0, 1);
}
