/**
 * Finds the "strangers": pairs of members that cannot exchange corosync's messages. A working cluster has few, so listing them is much
 * cheaper than listing whom each member reaches.
 *
 * The routes of all pairs are searched once in the healthy network, and the parts that each route needs are recorded. After a failure,
 * only the pairs that needed a failed part are searched again. A dead cable thus concerns its own server, not thousands of other pairs.
 */
import {uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import type {Cluster} from '../cluster.types.ts';
import type {Network} from '../network.types.ts';
import {areExchanging, messageRoute, needsOfMessages, type RingEnd} from './messages.ts';
import {canLoseQuerier} from './multicast-groups.ts';
import {NOTHING_REMOVED, type Removal} from './removal.ts';
import {opensNoNewPaths} from './no-new-paths.ts';
import {hitBy, type PathNeed} from './path-needs.ts';
import {memoize} from '../../../core/memoize.ts';
import {memberIds} from './lookup.ts';
import {unorderedPairs} from '../../../core/lists.ts';

/** For every running member the others that it does not exchange messages with; itself is not among them. */
export type Strangers = ReadonlyMap<DeviceId, ReadonlySet<DeviceId>>;

type Pair = {
	readonly a: DeviceId;
	readonly b: DeviceId;
	/** What the messages in both directions need on each ring, or `null` where they do not get through. */
	readonly needs: readonly (readonly PathNeed[] | null)[];
};

type HealthyPairs = {
	readonly cluster: Cluster;
	/** The ends of each ring. */
	readonly ends: readonly ReadonlyMap<DeviceId, RingEnd>[];
	readonly pairs: readonly Pair[];
	readonly strangers: readonly Pair[];
	/** For each part, the pairs that have a route over it. */
	readonly needing: ReadonlyMap<PathNeed, readonly Pair[]>;
};

/** Empty without a cluster. */
export function strangersAmong(network: Network, removal: Removal = NOTHING_REMOVED): Strangers {
	const healthy = healthyPairsOf(network);
	const members = healthy === null ? [] : memberIds(healthy);
	const strangers = new Map(
		members.filter(id => !removal.devices.has(id)).map(id => [id, new Set<DeviceId>()]),
	);
	for (const {a, b} of healthy === null ? [] : findStrangerPairs(network, healthy, removal)) {
		if (!removal.devices.has(a) && !removal.devices.has(b)) {
			strangers.get(a)?.add(b);
			strangers.get(b)?.add(a);
		}
	}
	return strangers;
}

function findStrangerPairs(
	network: Network,
	healthy: HealthyPairs,
	removal: Removal,
): readonly Pair[] {
	if (removal === NOTHING_REMOVED) {
		return healthy.strangers;
	}
	const reachesAll = healthy.strangers.length === 0;
	// Multicast depends on the IGMP querier, which may be on none of the routes. Then all pairs are searched again.
	if (canLoseQuerier(network) || !opensNoNewPaths(network, removal, {reachesAll})) {
		return findDisconnectedPairs(network, healthy, {pairs: healthy.pairs, removal, hits: null});
	}
	const hits = hitBy(network, removal);
	const pairs = uniq([...hits].flatMap(hit => healthy.needing.get(hit) ?? []));
	return [...healthy.strangers, ...findDisconnectedPairs(network, healthy, {pairs, removal, hits})];
}

type Recheck = {
	readonly pairs: readonly Pair[];
	readonly removal: Removal;
	/** The failed parts, if every route that avoids them still works. It is `null` if any route may have changed. */
	readonly hits: ReadonlySet<PathNeed> | null;
};

/** Returns those of the given pairs that no ring connects any more. */
function findDisconnectedPairs(
	network: Network,
	healthy: HealthyPairs,
	{pairs, removal, hits}: Recheck,
): readonly Pair[] {
	const {devices} = removal;
	const inDoubt = pairs.filter(({a, b}) => !devices.has(a) && !devices.has(b));
	const counts = new Map<DeviceId, number>();
	for (const {a, b} of inDoubt) {
		counts.set(a, (counts.get(a) ?? 0) + 1);
		counts.set(b, (counts.get(b) ?? 0) + 1);
	}
	const options = {removal, transport: healthy.cluster.transport};
	const joins = ({a, b}: Pair, ends: ReadonlyMap<DeviceId, RingEnd>): boolean => {
		// The search starts at the member that is in more of the pairs. If that one is cut off, one cached search answers them all.
		const [first, second] = (counts.get(a) ?? 0) < (counts.get(b) ?? 0) ? [b, a] : [a, b];
		return areExchanging(network, [ends.get(first), ends.get(second)], options);
	};
	return inDoubt.filter(pair => {
		const hasUntouchedRoute = pair.needs.some(
			needs => hits !== null && needs?.some(need => hits.has(need)) === false,
		);
		return !hasUntouchedRoute && !healthy.ends.some(ends => joins(pair, ends));
	});
}

const healthyPairsOf = memoize(
	(network: Network) => network.cluster && findHealthyPairs(network, network.cluster),
);

function findHealthyPairs(network: Network, cluster: Cluster): HealthyPairs {
	const {members, rings, transport} = cluster;
	const ends = rings.map(({addresses}) => new Map(addresses.map(end => [end.device, end])));
	const options = {removal: NOTHING_REMOVED, transport};
	const needsOn = (from: RingEnd | undefined, to: RingEnd | undefined) => {
		const there = from && to ? messageRoute(network, {from, to}, options) : null;
		const back = from && to && there ? messageRoute(network, {from: to, to: from}, options) : null;
		return there && back && [...needsOfMessages(network, there), ...needsOfMessages(network, back)];
	};
	const pairs = unorderedPairs(members).map(([{device: a}, {device: b}]): Pair => ({
		a,
		b,
		needs: ends.map(ring => needsOn(ring.get(a), ring.get(b))),
	}));
	const needing = new Map<PathNeed, Pair[]>();
	for (const pair of pairs) {
		for (const needs of pair.needs) {
			for (const need of needs ?? []) {
				const known = needing.get(need);
				if (known === undefined) {
					needing.set(need, [pair]);
				} else if (known.at(-1) !== pair) {
					known.push(pair);
				}
			}
		}
	}
	const strangers = pairs.filter(({needs}) => needs.every(way => way === null));
	return {cluster, ends, pairs, strangers, needing};
}
