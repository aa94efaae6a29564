/**
 * Advice for a corosync path that is too slow because of its distance or its medium. Distant nodes should form separate clusters, or be rented
 * at one site. Wi-Fi or a power line should be replaced by a cable. The buyer's sheet prints this advice too, so it names no key of the design.
 */
import {sum} from 'es-toolkit/math';
import {groupBy} from '../../../core/group-by.ts';
import {minOf} from '../../../core/lists.ts';
import {capital, joined, listed} from '../../../core/text.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {budgetOf} from '../../../model/network/delays/budget.ts';
import {crossesInternet, type CableHop, hopsOf} from '../../../model/network/delays/crossings.ts';
import {lightMsOn} from '../../../model/network/delays/distance-parts.ts';
import {MEDIUM_DELAYS} from '../../../model/network/delays/table.ts';
import type {Cable, Network} from '../../../model/network/network.types.ts';
import {deviceOf, memberIds} from '../../../model/network/queries/lookup.ts';
import {movedGuests} from '../../../model/network/queries/moved-guests.ts';
import type {Path} from '../../../model/network/queries/path.types.ts';
import {isOwnersLimit} from '../../../model/network/rtt-gate.ts';
import {TARGET_RTT_MS} from '../../../model/network/two-ms.ts';
import {requirementsFor} from '../_requirements.ts';
import {fasterNetworks} from './_faster-networks.ts';
import {findRentedApart, adviseRenting} from './_rented-apart.ts';
import {ringBudgets} from './_round-trips.ts';
import {maxBy} from 'es-toolkit/array';
import {isProxmox} from '../_vendor-rules.ts';

/** The media that people use where they have not laid a cable. */
const SLOW_MEDIA = ['wifi', 'powerline', 'moca'] as const;

/** A part of a path is to blame if it makes up at least this share of the path's delay. */
const BLAMED_SHARE_MIN = 0.5;

/** In a design without sites, a line with this one-way delay is taken to leave its site. Light travels 100 km of fibre in that time. */
const LONG_LINE_MS = 0.5;

/** Returns `null` unless the slowest path is slow because it leaves a site. */
export function distanceAdvice(network: Network): string | null {
	const distance = findBlamedDistance(network);
	if (distance === null) {
		return null;
	}
	const {where, isOutOfReach, renting} = distance;
	const goal = formatRttGoal(network);
	const split = `a separate cluster or a single node at each site, and ${copyingAdvice(network)}`;
	const choices = renting === null ? `run ${split}` : `${renting}. Or run ${split}`;
	return [
		isOutOfReach
			? `Do not stretch the cluster across ${where}: no line between them can meet ${goal}. ${capital(choices)}.`
			: `Do not stretch the cluster across ${where ?? 'this distance'}. To meet ${goal}, ${choices}.`,
		...(renting === null ? localHaAdvice(network) : []),
	].join(' ');
}

type Distance = {
	/** The sites on the path, or `null` if the design names fewer than two. */
	readonly where: string | null;
	/** Whether even light, on the direct way between the sites, would miss the goal. */
	readonly isOutOfReach: boolean;
	/** Whether the stated lengths of the path's lines are enough to miss the goal. */
	readonly isTooLong: boolean;
	/** Where to rent the far nodes instead, as a clause. */
	readonly renting: string | null;
};

/** Returns the distance that makes the slowest path slow, or `null` if none is to blame. */
export function findBlamedDistance(network: Network): Distance | null {
	const slowest = slowestPath(network);
	if (slowest === undefined || isProvenNear(network, slowest)) {
		return null;
	}
	const hops = hopsOf(network, slowest);
	const sites = network.sites.filter(({id}) =>
		hops.some(({from, to}) => from.site === id || to.site === id),
	);
	const isLongDistance = (hop: CableHop): boolean => {
		const {cable, from, to} = hop;
		const leavesSite =
			sites.length > 1
				? cable.kind === 'uplink' || from.site !== to.site
				: delayMsOf(hop) >= LONG_LINE_MS && (from.site === null || to.site === null);
		return leavesSite && slowMediumOf(network, cable) === undefined;
	};
	// Nodes that another network joins quickly are not far apart.
	if (!causesMostDelay(hops, isLongDistance) || fasterNetworks(network).length > 0) {
		return null;
	}
	const apart = findRentedApart(network);
	const how = crossesInternet(network, slowest) ? ', on a private network' : '';
	return {
		where: sites.length > 1 ? listed(sites.map(({title}) => title)) : null,
		isOutOfReach: lightMsOn(network, slowest) >= goalMs(network),
		isTooLong:
			sum(hops.map(({cable}) => network.delays.cables[cable.id]?.lengthMs ?? 0)) >= goalMs(network),
		renting: apart && adviseRenting(apart) + how,
	};
}

/** The round trip that advice aims at: the owner's own limit, or else 2 ms. */
function goalMs(network: Network): number {
	const ownerLimits = requirementsFor(network, 'rtt').filter(isOwnersLimit);
	return ownerLimits.length === 0 ? TARGET_RTT_MS : minOf(ownerLimits.map(({value}) => value));
}

export const formatRttGoal = (network: Network): string => formatDurationMs(goalMs(network));

/** A node that is alone at its site has nobody left to restart its guests. */
function localHaAdvice(network: Network): readonly string[] {
	const bySite = groupBy(memberIds(network), node => deviceOf(network, node).site);
	const alone = [...bySite.values()]
		.flatMap(nodes => (nodes.length === 1 ? nodes : []))
		.filter(node => movedGuests(network).some(({server}) => server === node));
	return alone.length === 0
		? []
		: [`For HA, put a second node and a QDevice beside ${joined(alone, 'or')}.`];
}

/** A distance delays every reply. So if a ping's fastest reply is fast, its slow ones have another cause. */
function isProvenNear(network: Network, path: Path): boolean {
	const {pings} = budgetOf(network, path);
	return pings.length > 0 && pings.every(({minMs}) => minMs < 2 * LONG_LINE_MS);
}

/** How guests get from one cluster to another, as a clause. ZFS replication works only within a cluster, and pve-zsync also between two. */
export function copyingAdvice(network: Network): string {
	if (!isProxmox(network)) {
		return 'copy data between the sites with backups or asynchronous replication';
	}
	const means = network.workload.services.some(({replication}) => replication !== null)
		? 'pve-zsync or backups (Proxmox Backup Server)'
		: 'backups (Proxmox Backup Server) or remote migration (Proxmox Datacenter Manager)';
	return `copy guests between the sites with ${means}`;
}

/** Returns `null` unless the slowest path is slow because of a radio or a power line. */
export function cableAdvice(network: Network): string | null {
	const slowest = slowestPath(network);
	const hops = slowest === undefined ? [] : hopsOf(network, slowest);
	const media = new Set(hops.flatMap(({cable}) => slowMediumOf(network, cable) ?? []));
	const titles = [...media].map(medium => MEDIUM_DELAYS[medium].title);
	return causesMostDelay(hops, ({cable}) => slowMediumOf(network, cable) !== undefined)
		? `Use an Ethernet cable instead of ${joined(titles)}.`
		: null;
}

/** Returns a cable's medium if it is Wi-Fi, powerline or MoCA, which Ethernet could replace. An uplink to a provider never counts. */
export const slowMediumOf = ({delays}: Network, {id, kind}: Cable) =>
	SLOW_MEDIA.find(medium => kind === 'cable' && delays.cables[id]?.medium === medium);

/** The path with the longest delay between two nodes, on the links that corosync uses. */
const slowestPath = (network: Network): Path | undefined =>
	maxBy(ringBudgets(network), ({rttMs}) => rttMs)?.path;

const delayMsOf = ({cable: {impairment}}: CableHop): number =>
	(impairment.aToB.oneWayDelayMs + impairment.bToA.oneWayDelayMs) / 2;

function causesMostDelay(
	hops: readonly CableHop[],
	isSuspect: (hop: CableHop) => boolean,
): boolean {
	const suspectMs = sum(hops.filter(isSuspect).map(delayMsOf));
	return suspectMs > 0 && suspectMs >= BLAMED_SHARE_MIN * sum(hops.map(delayMsOf));
}
