/** Works out the round trips between nodes from the delays and losses that are in force, for the times in which a run has sent no probe. */
import type {Effect} from '../../interface/effect.types.ts';
import type {FlowEnds, Lane} from '../../../model/workload/traffic/channels.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {ProbePath, RttPair} from '../../interface/probe.types.ts';
import type {RunSituation} from '../situation.ts';
import type {StackEnd} from '../../../model/network/workload.types.ts';
import {blockedPorts, droppedAddresses} from '../../interface/effective.ts';
import {cableOf, portOf} from '../../../model/network/queries/lookup.ts';
import {lanesOf} from '../../../model/workload/traffic/channels.ts';
import {longRunLoss} from '../../../model/network/queries/figures.ts';
import {maxOf, unorderedPairs} from '../../../core/lists.ts';
import {mean, sum, sumBy} from 'es-toolkit/math';
import {memoize, memoizePair} from '../../../core/memoize.ts';
import {networkUnder} from '../network-under.ts';
import {pathEnds} from '../../interface/probe-ends.ts';
import type {Removal} from '../../../model/network/queries/removal.ts';
import {remainingNetwork} from '../remaining-network.ts';
import {roundedToUs} from '../../../core/units.ts';

export type PathPair = RttPair & {readonly path: ProbePath};

/** A probe's round trips for each pair, and the size of its packets. */
const PROBE = {count: 200, bits: 8 * 92};

/** Lists the pairs of running nodes that have a path, on each of corosync's links. */
export const forecastRoundTrips = (
	network: Network,
	situation: RunSituation,
): readonly PathPair[] => cached(network, situation.broken)(remainingNetwork(network, situation));

const cached = memoizePair((network: Network, {effects, devices}: RunSituation['broken']) =>
	memoize((removal: Removal): readonly PathPair[] => {
		const impaired = networkUnder(network, effects);
		const lanes = lanesOf(impaired, removal);
		return listPaths(network).flatMap(({path, udpPort}) => {
			const ends = pathEnds(network, path).filter(
				end => !devices.includes(end.device) && !isShut(network, {...end, udpPort}, effects),
			);
			const isDropped = (end: StackEnd, {address}: StackEnd): boolean =>
				droppedAddresses(network, end.device, effects).includes(address);
			return unorderedPairs(ends)
				.filter(([a, b]) => !isDropped(a, b) && !isDropped(b, a))
				.flatMap(([a, b]) => slowestIn(impaired, lanes, [a, b]).map(pair => ({...pair, path})));
		});
	}),
);

/** Corosync's links, or else the path between the servers. */
export const listPaths = ({cluster}: Network): readonly {path: ProbePath; udpPort?: number}[] =>
	cluster?.rings.map(({linkNumber, udpPort}) => ({
		path: `ring:${linkNumber}` as const,
		udpPort,
	})) ?? [{path: 'servers'}];

/** Whether a firewall blocks the link's port at this end, or the daemon of its tunnel does not run. */
const isShut = (
	network: Network,
	end: StackEnd & {readonly udpPort: number | undefined},
	effects: readonly Effect[],
): boolean =>
	blockedPorts(end.device, effects).some(
		({protocol, portNumber}) => protocol === 'udp' && portNumber === end.udpPort,
	) ||
	effects.some(
		effect =>
			effect.kind === 'daemon' &&
			effect.device === end.device &&
			effect.daemon === `overlay:${portOf(network, end).overlay ?? ''}`,
	);

/** A bond that spreads its traffic may give a pair any of its cables. */
function slowestIn(
	network: Network,
	lanes: readonly Lane[],
	[a, b]: readonly [StackEnd, StackEnd],
): readonly RttPair[] {
	const ways: readonly FlowEnds[] = [
		{from: a, to: b, address: b.address},
		{from: b, to: a, address: a.address},
	];
	const trips = lanes
		.map(lane => ways.flatMap(way => lane(way) ?? []))
		.filter(routes => routes.length === ways.length)
		.map(routes => {
			const crossings = routes.flatMap(({cables}) => cables.map(id => crossingOf(network, id)));
			const jittersMs = crossings.map(({jitterMs}) => jitterMs);
			const usualMs =
				sumBy(routes, ({oneWayDelayMsMax}) => oneWayDelayMsMax) -
				sum(jittersMs) +
				sumBy(crossings, ({sendingMs}) => sendingMs);
			const arriving = crossings.reduce((share, {lossRatio}) => share * (1 - lossRatio), 1);
			return {p99Ms: usualMs + p99JitterMs(jittersMs), lossRatio: 1 - arriving};
		});
	const p99Ms = roundedToUs(
		maxOf(
			trips.map(trip => trip.p99Ms),
			0,
		),
	);
	const lost = Math.round(
		PROBE.count *
			maxOf(
				trips.map(({lossRatio}) => lossRatio),
				0,
			),
	);
	const figures = {minMs: p99Ms, p50Ms: p99Ms, p95Ms: p99Ms, p99Ms, maxMs: p99Ms};
	return trips.length === 0
		? []
		: [{from: a.device, to: b.device, sent: PROBE.count, received: PROBE.count - lost, ...figures}];
}

/** A round trip crosses a cable once in each direction, so each crossing has the mean of both. */
function crossingOf(network: Network, id: Parameters<typeof cableOf>[1]) {
	const directions = Object.values(cableOf(network, id).impairment);
	return {
		jitterMs: mean(directions.map(({jitterMs}) => jitterMs)),
		lossRatio: mean(directions.map(line => longRunLoss(line) + line.corruptRatio)),
		sendingMs: mean(directions.map(({rateBps}) => (1000 * PROBE.bits) / (rateBps ?? Infinity))),
	};
}

/** The normal distribution's p99, in standard deviations. */
const P99_DEVIATIONS = 2.33;

/** Each jitter is uniform, with a variance of a third of its square. Their sum is nearly normal, and has a bound. */
const p99JitterMs = (jittersMs: readonly number[]): number =>
	Math.min(sum(jittersMs), P99_DEVIATIONS * Math.sqrt(sumBy(jittersMs, ms => ms ** 2) / 3));
