/** Reads the round trips of a run for its outcome: how long they were, and between which nodes they exceeded the design's limit. */
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {hasKind} from '../../core/of-kind.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {PathPair} from '../../engines/readings/measurements/forecast-round-trips.ts';
import type {Reading} from './reading.ts';
import type {RoundTrips} from '../outcome.types.ts';
import {TARGET_RTT_MS} from '../../model/network/two-ms.ts';
import {between, losesTooMany} from '../../engines/readings/measurements/round-trip-answer.ts';
import {clip} from '../../engines/interface/spans.ts';
import {forecastRoundTrips} from '../../engines/readings/measurements/forecast-round-trips.ts';
import {groupBy} from '../../core/group-by.ts';
import {idleLimitsOf} from '../../model/network/default-limit.ts';
import {isEqual} from 'es-toolkit/predicate';
import {linksByPriority} from '../../model/workload/traffic/round-trips.ts';
import {listPathStates} from './path-states.ts';
import {maxBy, uniq} from 'es-toolkit/array';
import {maxOf, minOf} from '../../core/lists.ts';
import {situationAfter} from '../../engines/readings/situation.ts';

/** Times count from the beginning of the reading. There is no entry for a time in which no two nodes reach each other. */
export function readRoundTrips({network, run, within}: Reading): readonly RoundTrips[] {
	const entries = listPathStates(network, run).flatMap(({evidence, lacksQueues, ...state}) =>
		clip([state], within).flatMap(span => {
			const figures = summarize(network, state.pairs);
			return figures === undefined
				? []
				: {
						fromMs: Math.round(span.fromMs - within.fromMs),
						toMs: span.toMs < within.toMs ? Math.round(span.toMs - within.fromMs) : null,
						evidence,
						...figures,
						...(lacksQueues && {lacksQueues}),
					};
		}),
	);
	return joinAlike(entries);
}

/** The round trips under the faults that are in force at the end of a run, however briefly they have been. */
export function readLastRoundTrips(network: Network, run: ScenarioRun): readonly RoundTrips[] {
	const now = situationAfter(network, run.events);
	const figures = summarize(network, forecastRoundTrips(network, now));
	const evidence = run.evidence === 'measured' ? 'static' : run.evidence;
	const queues = hasKind(now.broken.effects, 'load') && {lacksQueues: true as const};
	return figures === undefined ? [] : [{fromMs: 0, toMs: null, evidence, ...figures, ...queues}];
}

/** The design's limit for a round trip between two nodes. */
export function roundTripLimitMs({requirements}: Network): number {
	const limitsMs = idleLimitsOf(requirements).map(({value}) => value);
	return limitsMs.length === 0 ? TARGET_RTT_MS : minOf(limitsMs);
}

function summarize(network: Network, all: readonly PathPair[]) {
	const limitMs = roundTripLimitMs(network);
	const pairs = listRelevant(network, all);
	const slowest = maxBy(pairs, ({p99Ms}) => p99Ms ?? 0);
	if (slowest === undefined) {
		return undefined;
	}
	const slow = pairs.filter(pair => (pair.p99Ms ?? 0) >= limitMs || losesTooMany(pair));
	const lossRatio = maxOf(
		slow.filter(losesTooMany).map(({sent, received}) => 1 - received / sent),
		0,
	);
	return {
		rttMs: slowest.p99Ms ?? 0,
		path: (maxBy(slow, ({p99Ms}) => p99Ms ?? 0) ?? slowest).path,
		limitMs,
		nodes: uniq(pairs.flatMap(({from, to}) => [from, to])),
		slowPairs: [...groupBy(slow, between).values()].map(([{from, to}]) => [from, to] as const),
		...(lossRatio > 0 && {lossRatio: Number(lossRatio.toFixed(3))}),
	};
}

function joinAlike(entries: readonly RoundTrips[]): readonly RoundTrips[] {
	const joined: RoundTrips[] = [];
	for (const entry of entries) {
		const last = joined.at(-1);
		if (
			last?.toMs === entry.fromMs &&
			isEqual({...last, fromMs: entry.fromMs, toMs: entry.toMs}, entry)
		) {
			joined.splice(-1, 1, {...last, toMs: entry.toMs});
		} else {
			joined.push(entry);
		}
	}
	return joined;
}

/** A standby link that has become this much slower than in the design is worth a word. It is a chosen limit. */
const SLOWER_RATIO = 2;

/** Keeps the link that corosync uses between each two nodes, and a standby link that the faults have made worse. */
function listRelevant(network: Network, pairs: readonly PathPair[]): readonly PathPair[] {
	const {cluster} = network;
	if (cluster?.transport !== 'knet' || cluster.linkMode !== 'passive') {
		return pairs;
	}
	const order = linksByPriority(cluster.rings).map(({linkNumber}) => `ring:${linkNumber}`);
	const healthy = groupBy(forecastRoundTrips(network, situationAfter(network, [])), between);
	const isWorse = (pair: PathPair): boolean => {
		const before = healthy.get(between(pair))?.find(({path}) => path === pair.path) ?? pair;
		return (
			(pair.p99Ms ?? 0) > SLOWER_RATIO * (before.p99Ms ?? 0) ||
			(losesTooMany(pair) && !losesTooMany(before))
		);
	};
	return [...groupBy(pairs, between).values()].flatMap(links =>
		links
			.toSorted((a, b) => order.indexOf(a.path) - order.indexOf(b.path))
			.filter((pair, index) => index === 0 || isWorse(pair)),
	);
}
