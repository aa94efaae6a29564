/** What follows from renting the servers. */
import type {DesignSpec} from '../../design/design.types.ts';
import type {Network} from '../network.types.ts';
import {memberIds, serverIds} from './lookup.ts';

/** Whether the nodes, or these servers, are rented, which shows in each being plugged directly into a provider's network. An empty list counts as rented. */
export function isRented(
	network: Network,
	servers: readonly string[] = nodesOrAllServers(network),
): boolean {
	const uplinks = network.cables.filter(({kind}) => kind === 'uplink');
	return servers.every(server =>
		uplinks.some(({a, b}) => a.device === server || b.device === server),
	);
}

/** A design without a cluster has no nodes, so it goes by all its servers. */
const nodesOrAllServers = (network: Network): readonly string[] =>
	network.cluster === null ? serverIds(network) : memberIds(network);

/** Whether a node has no cable but its uplinks. Nobody can put a switch or a power strip of their own beside it. */
export const hasNodeWithoutRack = (network: Network): boolean =>
	memberIds(network).some(
		node =>
			isRented(network, [node]) &&
			network.cables.every(
				({kind, a, b}) => kind === 'uplink' || (a.device !== node && b.device !== node),
			),
	);

/**
 * At Scaleway, a second NIC, if there is one, is not in use (its documentation, Understanding Elastic Metal networking).
 * A cloud server's NICs are virtual, and share those of its host.
 */
const WITHOUT_FURTHER_NICS = new Set<string | undefined>([
	'scaleway-elastic-metal',
	'hetzner-cloud',
]);

/** Whether the hoster can give each of these servers another NIC with a cable of its own. */
export function rentsFurtherNics(spec: DesignSpec, servers: readonly string[]): boolean {
	return !Object.values(spec.uplinks ?? {}).some(
		({from, to}) =>
			servers.some(server => from.startsWith(`${server}.`)) &&
			WITHOUT_FURTHER_NICS.has(spec.providers?.[to]?.preset),
	);
}
