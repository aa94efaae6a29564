/**
 * Which members do not exchange corosync's messages. In a cluster that works these are few pairs, so that they say with
 * little what everybody's reach says with much.
 *
 * The whole network is asked about every pair once, and each pair's ways are noted. Of a removal only the pairs are asked
 * again whose ways need what is removed: a dead cable concerns its own server, not the other thousands of pairs.
 */
import type {DeviceId} from '../../../core/ids.ts';
import type {Cluster} from '../cluster.types.ts';
import type {Network} from '../network.types.ts';
import {messageRoute, needsOfMessages, type RingEnd} from './messages.ts';
import {canLoseQuerier} from './multicast-groups.ts';
import {NOTHING_REMOVED, type Removal} from './removal.ts';
import {onlyTakesAway} from './steady.ts';
import {hitBy, type Need} from './ways.ts';
import {memoize} from '../../../core/memoize.ts';
import {memberIds} from './lookup.ts';

/** For every running member the others that it does not exchange messages with; itself is not among them. */
export type Strangers = ReadonlyMap<DeviceId, ReadonlySet<DeviceId>>;

type Pair = {
	readonly a: DeviceId;
	readonly b: DeviceId;
	/** What the messages in both directions need on each ring, or `null` where they do not get through. */
	readonly needs: readonly (readonly Need[] | null)[];
};

type Whole = {
	readonly cluster: Cluster;
	/** The ends of each ring. */
	readonly ends: readonly ReadonlyMap<DeviceId, RingEnd>[];
	readonly pairs: readonly Pair[];
	readonly strangers: readonly Pair[];
	/** Pairs by what one of their ways needs. */
	readonly needing: ReadonlyMap<Need, readonly Pair[]>;
};

/** Empty without a cluster. */
export function strangersAmong(network: Network, removal: Removal = NOTHING_REMOVED): Strangers {
	const whole = wholeOf(network);
	const members = whole === null ? [] : memberIds(whole);
	const strangers = new Map(
		members.filter(id => !removal.devices.has(id)).map(id => [id, new Set<DeviceId>()]),
	);
	for (const {a, b} of whole === null ? [] : strangePairs(network, whole, removal)) {
		if (!removal.devices.has(a) && !removal.devices.has(b)) {
			strangers.get(a)?.add(b);
			strangers.get(b)?.add(a);
		}
	}
	return strangers;
}

function strangePairs(network: Network, whole: Whole, removal: Removal): readonly Pair[] {
	if (removal === NOTHING_REMOVED) {
		return whole.strangers;
	}
	const reachesAll = whole.strangers.length === 0;
	// Messages need their querier, though it may be on none of their ways.
	if (canLoseQuerier(network) || !onlyTakesAway(network, removal, {reachesAll})) {
		return parted(network, whole, {pairs: whole.pairs, removal, hits: null});
	}
	const hits = hitBy(network, removal);
	const pairs = [...new Set([...hits].flatMap(hit => whole.needing.get(hit) ?? []))];
	return [...whole.strangers, ...parted(network, whole, {pairs, removal, hits})];
}

type Doubt = {
	readonly pairs: readonly Pair[];
	readonly removal: Removal;
	/** What is gone, where ways that do not need it are sure to be left; `null`: nothing is sure. */
	readonly hits: ReadonlySet<Need> | null;
};

/** Returns those of the given pairs that no ring connects any more. */
function parted(network: Network, whole: Whole, {pairs, removal, hits}: Doubt): readonly Pair[] {
	const {devices} = removal;
	const inDoubt = pairs.filter(({a, b}) => !devices.has(a) && !devices.has(b));
	const counts = new Map<DeviceId, number>();
	for (const {a, b} of inDoubt) {
		counts.set(a, (counts.get(a) ?? 0) + 1);
		counts.set(b, (counts.get(b) ?? 0) + 1);
	}
	const options = {removal, transport: whole.cluster.transport};
	const joins = ({a, b}: Pair, ends: ReadonlyMap<DeviceId, RingEnd>): boolean => {
		// Whoever is in doubt with most others is asked first: if it is cut off, one answer serves them all.
		const [first, second] = (counts.get(a) ?? 0) < (counts.get(b) ?? 0) ? [b, a] : [a, b];
		const [from, to] = [ends.get(first), ends.get(second)];
		return (
			from !== undefined &&
			to !== undefined &&
			messageRoute(network, {from, to}, options) !== null &&
			messageRoute(network, {from: to, to: from}, options) !== null
		);
	};
	return inDoubt.filter(pair => {
		const isSure = pair.needs.some(
			needs => hits !== null && needs?.some(need => hits.has(need)) === false,
		);
		return !isSure && !whole.ends.some(ends => joins(pair, ends));
	});
}

const wholeOf = memoize(
	(network: Network) => network.cluster && askWhole(network, network.cluster),
);

function askWhole(network: Network, cluster: Cluster): Whole {
	const {members, rings, transport} = cluster;
	const ends = rings.map(({addresses}) => new Map(addresses.map(end => [end.device, end])));
	const options = {removal: NOTHING_REMOVED, transport};
	const needsOn = (from: RingEnd | undefined, to: RingEnd | undefined) => {
		const there = from && to ? messageRoute(network, {from, to}, options) : null;
		const back = from && to && there ? messageRoute(network, {from: to, to: from}, options) : null;
		return there && back && [...needsOfMessages(network, there), ...needsOfMessages(network, back)];
	};
	const pairs = members.flatMap(({device: a}, index) =>
		members.slice(index + 1).map(({device: b}): Pair => {
			return {a, b, needs: ends.map(ring => needsOn(ring.get(a), ring.get(b)))};
		}),
	);
	const needing = new Map<Need, Pair[]>();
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
