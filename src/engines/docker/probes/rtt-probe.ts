/**
 * Round trips between every two ends of a path. An idle network is measured in slow motion, and any other as it runs.
 *
 * Few pairs are asked a node at a time, each as often as was asked for. Many pairs share the time, and what then decides is
 * the worst of hundreds of figures: one moment in which the machine stood still can be two of a pair's hundred round trips
 * and so its p99. So they are asked side by side, each pair rarely, until such a moment is one round trip of a pair; and
 * the pairs that stand out after that are asked again, until ten of their round trips lie beyond the p99. Nothing that was
 * measured is left out.
 */
import {unorderedPairs} from '../../../core/lists.ts';
import type {StackEnd} from '../../../model/network/workload.types.ts';
import {pathEnds} from '../../interface/probe-ends.ts';
import {FEW_PAIRS_MAX, roundTripIntervalMs} from '../../interface/probe-pairs.ts';
import type {Probe, ProbeResult, RttPair} from '../../interface/probe.types.ts';
import {byOne, prepareProberCommands, probersAtOnce} from './ask-peers.ts';
import {OPEN_VSWITCH_GAP_MS, openVswitchHops} from './gentle-interval.ts';
import {handOversUnder} from './hand-overs.ts';
import {
	type HostPace,
	hostPace,
	isTooSlow,
	labWork,
	leastLabWorkUs,
	paceOfAll,
} from './host-pace.ts';
import type {Lab} from '../lab.ts';
import {placeIn} from '../processes/placed-command.ts';
import {LATE_US, probeLateness, slowHost} from './probe-lateness.ts';
import {startResponders} from './responders.ts';
import {isOverloaded} from '../machine-load.ts';
import {requireTraffic} from '../traffic/flows.ts';
import {hasOpenVswitch} from '../traffic/scale.ts';
import {
	mergeRoundTrips,
	nearestRank,
	pingWords,
	type PairRoundTrips,
	roundTripsIn,
	rttPair,
} from './round-trips.ts';
import {withMissedQueues} from '../traffic/tunnel-limits.ts';
import {measureInSlowMotion} from './slow-motion.ts';
import {tunnelMsUnder} from './slow-motion-scale.ts';

type RttProbe = Probe & {kind: 'rtt'};

/** The number of samples for a stable p99, which then has ten samples above it. */
const SETTLED_COUNT = 1000;

/** The most pairs that are measured again. They take about half a minute. */
const DOUBTFUL_PAIRS_MAX = 60;

/**
 * How often outliers are measured again. On a busy host one round does not cover them all; what remains after these is
 * blamed on the host.
 */
const AGAIN_ROUNDS_MAX = 3;

/** The ratio of p99 to p50 above which a pair was probably disturbed. Among 496 pairs, the median ratio was 1.3 to 2.5. */
const P99_BY_P50_MAX = 3;

export async function probeLabRtt(lab: Lab, asked: RttProbe): Promise<ProbeResult> {
	requireTraffic(lab);
	const probe = slowedForOpenVswitch(lab, asked);
	const ends = pathEnds(lab.network, probe.path);
	await startResponders(lab, ends);
	const pairs = unorderedPairs(ends);
	// Slow motion would change what a ramp or another fault does to the cluster. Bulk traffic has its own scale.
	const maySlowDown =
		lab.active().length === 0 || (probe.isJudged === true && lab.traffic.connections.length === 0);
	// Slow motion chooses its own intervals, by the pairs that it probes together.
	const inSlowMotion = {...asked, count: probe.count};
	const slowed = maySlowDown ? await measureInSlowMotion(lab, pairs, inSlowMotion) : null;
	rememberOwnWork(lab, probe, slowed ?? []);
	return {
		kind: 'rtt',
		path: probe.path,
		pairs: withMissedQueues(slowed ?? (await measureAsItRuns(lab, pairs, probe)), {
			network: lab.network,
			active: lab.active(),
			ends,
		}),
	};
}

/** The fewest samples to which a probe is shortened. A p99 then has two above it. */
const SHORTENED_COUNT_MIN = 250;

/** Slows a probe down for Open vSwitch. It takes fewer samples too, so that it lasts about as long. */
function slowedForOpenVswitch({network}: Lab, probe: RttProbe): RttProbe {
	const ends = pathEnds(network, probe.path);
	const pairs = unorderedPairs(ends);
	const hops = openVswitchHops(network, pairs);
	const atOnce = isSideBySide(pairs.length, probe) ? pairs.length : ends.length - 1;
	const intervalMs = atOnce * hops * OPEN_VSWITCH_GAP_MS;
	if (intervalMs <= probe.intervalMs) {
		return probe;
	}
	const affordable = Math.ceil(Math.max(SETTLED_COUNT, probe.count / 2) / hops);
	const count = Math.min(probe.count, Math.max(SHORTENED_COUNT_MIN, affordable));
	return {...probe, intervalMs, count};
}

async function measureAsItRuns(
	lab: Lab,
	pairs: readonly (readonly [StackEnd, StackEnd])[],
	probe: RttProbe,
): Promise<readonly RttPair[]> {
	const first = await askRoundTrips(lab, pairs, probe);
	const paces = [first.pace];
	let {trips} = first;
	for (let rounds = 1; rounds <= AGAIN_ROUNDS_MAX; rounds += 1) {
		const doubtful = doubtfulAmong(trips);
		if (doubtful.length === 0) {
			break;
		}
		const count = SETTLED_COUNT - probe.count;
		const again = await askRoundTrips(lab, doubtful, {...probe, count});
		trips = mergeRoundTrips(trips, again.trips);
		paces.push(again.pace);
	}
	const pace = paceOfAll(paces);
	if (isTooSlow(pace)) {
		lab.journal.record(slowHost(pace));
	}
	const handOvers = handOversUnder(lab);
	return trips.map(pairTrips => {
		const count = handOvers(pairTrips);
		const leastWorkUs = leastLabWorkUs(pace, count);
		const pair = rttPair(withDesignedTunnels(lab, probe, {trips: pairTrips, leastWorkUs}));
		const mostUs = labWork(pace, count).mostUs / lab.traffic.scale.slowdown;
		return {...pair, labMsMax: Math.min(Math.round(mostUs) / 1000, pair.minMs ?? 0)};
	});
}

const pairKey = ({path}: RttProbe, from: string, to: string): string => `${path} ${from} ${to}`;

function rememberOwnWork({traffic}: Lab, probe: RttProbe, pairs: readonly RttPair[]): void {
	for (const {from, to, slowMotion} of pairs) {
		if (slowMotion !== undefined) {
			(traffic.unslowed ??= new Map()).set(pairKey(probe, from, to), {
				labMs: slowMotion.labMs,
				beyondCablesMs: slowMotion.beyondCables?.p50Ms ?? 0,
			});
		}
	}
}

/**
 * Puts the design's cost of the tunnels into round trips, because the lab's own tunnels may be faster.
 *
 * Under load, it replaces the work that the lab's software did for the idle round trips. What those showed beyond the cables counts
 * in full, though the scale model has divided it. Otherwise that work is not known, and the cost replaces only its least amount.
 */
function withDesignedTunnels(
	{network, active, traffic}: Lab,
	probe: RttProbe,
	{trips, leastWorkUs}: {readonly trips: PairRoundTrips; readonly leastWorkUs: number},
): PairRoundTrips {
	const {slowdown} = traffic.scale;
	const tunnelMs = tunnelMsUnder(network, active())(trips);
	const idle = traffic.unslowed?.get(pairKey(probe, trips.from.device, trips.to.device));
	const shiftUs =
		idle === undefined || traffic.connections.length === 0
			? Math.max(0, 1000 * tunnelMs - leastWorkUs / slowdown)
			: 1000 * (tunnelMs + idle.beyondCablesMs - (idle.labMs + idle.beyondCablesMs) / slowdown);
	return shiftUs === 0
		? trips
		: {...trips, rttsUs: trips.rttsUs.map(us => Math.max(0, Math.round(us + shiftUs)))};
}

/** The interval from which probers mostly wait, as in a ramp, and need no core of their own. */
const RARE_INTERVAL_MS = 5;

function isSideBySide(pairCount: number, {intervalMs}: RttProbe): boolean {
	const isRare =
		intervalMs >= RARE_INTERVAL_MS && roundTripIntervalMs(intervalMs, pairCount) === intervalMs;
	return pairCount > FEW_PAIRS_MAX || isRare;
}

async function askRoundTrips(
	lab: Lab,
	pairs: readonly (readonly [StackEnd, StackEnd])[],
	probe: RttProbe,
): Promise<{readonly trips: readonly PairRoundTrips[]; readonly pace: HostPace}> {
	const {path, count, intervalMs} = probe;
	const isParallel = isSideBySide(pairs.length, probe);
	const {scale, connections} = lab.traffic;
	const gapsMs = (pathEnds(lab.network, path).length - 1) * scale.probeGapMs;
	const words = (peerCount: number): readonly string[] => {
		const betweenMs = roundTripIntervalMs(
			Math.max(intervalMs, gapsMs),
			isParallel ? pairs.length : peerCount,
		);
		return [...pingWords(count, betweenMs), '--late-us', String(LATE_US * scale.slowdown)];
	};
	const ask = await prepareProberCommands(placeIn(lab, 'prober'), pairs, (from, peers) =>
		byOne(words(peers.length))(from, peers),
	);
	// On an overloaded machine, beside bulk traffic or Open vSwitch, the daemons need the processor more than frames need their last 30 µs.
	await lab.panel.spin(
		!isOverloaded(lab.machine) && connections.length === 0 && !hasOpenVswitch(lab.network),
	);
	const {result, lateUs} = await lab.lateness.during(() =>
		lab.load.during(lab.journal.nowMs, () =>
			ask(isParallel ? pairs.length : probersAtOnce(lab.machine.processors)),
		),
	);
	await lab.panel.spin(false);
	lab.journal.record(probeLateness(result.remarks));
	return {
		trips: result.pairs.map(pair => roundTripsIn(pair, count, scale.slowdown)),
		pace: hostPace(result, lateUs),
	};
}

/** The pairs whose p99 may rest on one or two samples, the most doubtful first. With few pairs, none is returned. */
export function doubtfulAmong(
	trips: readonly PairRoundTrips[],
): readonly (readonly [StackEnd, StackEnd])[] {
	if (trips.length <= FEW_PAIRS_MAX) {
		return [];
	}
	return trips
		.filter(({sent, rttsUs}) => sent < SETTLED_COUNT && rttsUs.length > 0)
		.map(({from, to, rttsUs}) => ({from, to, spread: spreadOf(rttsUs)}))
		.filter(({spread}) => spread > P99_BY_P50_MAX)
		.toSorted((a, b) => b.spread - a.spread)
		.slice(0, DOUBTFUL_PAIRS_MAX)
		.map(({from, to}) => [from, to] as const);
}

function spreadOf(rttsUs: readonly number[]): number {
	const sorted = rttsUs.toSorted((a, b) => a - b);
	return (nearestRank(sorted, 99) ?? 0) / (nearestRank(sorted, 50) ?? 1);
}
