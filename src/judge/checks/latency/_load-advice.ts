/** What to do about bulk traffic that delays corosync. */
import type {Ring} from '../../../model/network/cluster.types.ts';
import type {Network, Requirement} from '../../../model/network/network.types.ts';
import {isRented} from '../../../model/network/queries/rented.ts';
import {isTunnel} from '../../../model/workload/traffic/channels.ts';
import {
	healthyRoundTrips,
	isBurst,
	linksInUse,
	type LoadedRoundTrip,
} from '../../../model/workload/traffic/round-trips.ts';
import {isMet} from '../_requirements.ts';
import {linkUse} from './_fallback.ts';
import {missesUnderLoad} from './_loaded.ts';
import {linkBudgets} from './_round-trips.ts';

const TEXT = {
	relieve: (kind: string) =>
		'Give corosync a second link on cables of its own, ' +
		`or ${kind === 'limited' ? 'lower the limits under `traffic`' : `set \`traffic.${kind}.limit\` below the cable’s rate`}.`,
};

export function adviseOnLoad(
	network: Network,
	trip: LoadedRoundTrip | null,
	limit: Requirement,
): string {
	const free = findFreeLink(network, limit);
	return free === undefined || linksInUse(network).includes(free)
		? trafficRemedy(network, trip)
		: adviseToPrefer(free);
}

const ownNicRemedy = (network: Network): string =>
	isRented(network)
		? 'Rent servers that have a further NIC for corosync, or faster ports.'
		: 'Give this corosync link a NIC and cables of its own, or make the shared ones faster.';

export function trafficRemedy(network: Network, trip: LoadedRoundTrip | null): string {
	const tunnel = trip?.queues.find(isTunnel);
	if (tunnel !== undefined) {
		return `Take that traffic or corosync off tunnel ${tunnel.overlay}. Faster NICs do not speed up a tunnel’s software.`;
	}
	const {kind, limitBps = null} = trip?.load.flows[0] ?? {};
	if (trip === null || (kind !== 'migration' && kind !== 'replication' && kind !== 'backup')) {
		return ownNicRemedy(network);
	}
	if (limitBps === null) {
		return `Limit that traffic with \`traffic.${kind}.limit\`, or move it to a network on another NIC with \`traffic.${kind}.over\`.`;
	}
	return isBurst(trip)
		? `Move that traffic to a network on another NIC with \`traffic.${kind}.over\`, or give corosync a link of its own. ` +
				'Its rate is capped already, but its bursts still fill the queue.'
		: `Lower \`traffic.${kind}.limit\` to well below the cable’s rate, or move that traffic to a network on another NIC with \`traffic.${kind}.over\`.`;
}

export const unlimitedRemedy = ({load}: LoadedRoundTrip): string => TEXT.relieve(load.kind);

/** A link that stays within the limit under every load. */
export function findFreeLink(network: Network, limit: Requirement): Ring | undefined {
	const links = [...healthyRoundTrips(network)];
	const isUsable = (ring: Ring): boolean =>
		linksInUse(network).includes(ring) ||
		(linkUse(network, ring) === 'spare' &&
			linkBudgets(network)(ring).every(({typicalMs}) => isMet(limit, typicalMs)));
	return links.find(([ring, trip]) => isUsable(ring) && !missesUnderLoad(trip, limit))?.[0];
}

export const adviseToPrefer = ({linkNumber}: Ring): string =>
	`Give link ${linkNumber} the highest \`knet_link_priority\`.`;
