/**
 * Measures the network, and not the lab's host. Bridges, tunnel daemons and the patch panel add their own time to every round
 * trip, and on a busy host they also wait for a processor. Neither grows with the cables' delay:
 *
 *   at real speed    cables          + the lab's work + queues and relays
 *   in slow motion   cables × factor + the lab's work + queues and relays
 *
 * The division gives the cables, and leaves only a small part of any wait. The probes still take whichever path the real bridges
 * and daemons choose, so a detour shows. The lab's work is measured apart (`host-pace.ts`), and what then remains of real speed
 * is added to the result (`real-speed-figures.ts`).
 */
import {maxOf} from '../../../core/lists.ts';
import type {StackEnd} from '../../../model/network/workload.types.ts';
import {notesOnTopic} from '../../interface/events.ts';
import {roundTripIntervalMs} from '../../interface/probe-pairs.ts';
import type {Probe, RttPair} from '../../interface/probe.types.ts';
import {beyondCablesMs, hostDoubtMs} from '../../interface/round-trip-bounds.ts';
import type {Lab} from '../lab.ts';
import {isOverloaded} from '../machine-load.ts';
import {setAllCables} from '../panel/wiring.ts';
import {placeIn} from '../processes/placed-command.ts';
import {FULL_SCALE, type Scale} from '../traffic/scale.ts';
import {byOne, prepareProberCommands} from './ask-peers.ts';
import {gentleIntervalMs, OPEN_VSWITCH_GAP_MS, openVswitchHops} from './gentle-interval.ts';
import {handOversUnder} from './hand-overs.ts';
import {type HostPace, hostPace, isTooSlow, labWork, paceOfAll} from './host-pace.ts';
import type {RealSpeed} from './real-speed-figures.ts';
import {
	mergeRoundTrips,
	pingWords,
	type PairRoundTrips,
	roundTripsIn,
	rttPair,
} from './round-trips.ts';
import {
	calmest,
	contradictsRealSpeed,
	type SlowMotionMeasurement,
	type SlowMotionRound,
	separated,
} from './slow-motion-figures.ts';
import {certainJitterMs, slowMotionScale, tunnelMsUnder} from './slow-motion-scale.ts';
import {countForAll, findSlowest, withFurtherRounds} from './slowest-pairs.ts';

type Pairs = readonly (readonly [StackEnd, StackEnd])[];
type RttProbe = Probe & {kind: 'rtt'};

type PacedRound = SlowMotionRound & {readonly pace: HostPace};

/** A round at real speed: its round trips for each pair and for all together, and its length. Doubt allows further rounds. */
const REAL_SPEED = {
	countMin: 20,
	countMax: 200,
	total: 2000,
	roundMs: 2000,
	roundsMax: 5,
	extraMs: 5000,
};

/** A round lasts about a second with three nodes, so that one stall of the host spoils only a part of the measurement. */
const ROUND_COUNT_MAX = 500;

/** Further rounds are taken while the host may have added more than this, and for no longer than `EXTRA_MS`. */
const DOUBT_MS_MAX = 0.1;
const EXTRA_MS = 10_000;

/**
 * Measures round trips in slow motion. Returns `null` if they are too long to slow down, none came back, the host is too
 * slow, or slow motion changed the network.
 */
export async function measureInSlowMotion(
	lab: Lab,
	pairs: Pairs,
	probe: RttProbe,
): Promise<readonly RttPair[] | null> {
	const realProbe = realSpeedProbe(lab, pairs, probe);
	const first = await askPunctualRound(lab, pairs, realProbe);
	const answered = first.trips.filter(({rttsUs}) => rttsUs.length > 0);
	const slowestMs = maxOf(
		answered.map(pairTrips => rttPair(pairTrips).p50Ms ?? 0),
		0,
	);
	const scale = slowMotionScale(lab.network, lab.active(), slowestMs);
	if (scale === null || isTooSlow(first.pace)) {
		return null;
	}
	const realSpeedOf = realSpeedReader(lab, answered);
	const slowed = await atScale(lab, scale, () => measureSlowed(lab, realSpeedOf([first]), probe));
	const realRounds = [first];
	const soFar = () => ({...slowed, atRealSpeed: realSpeedOf(realRounds)});
	let measured = separated(soFar());
	// More round trips tell a delay that stays from a stall of the host. Every one of them counts.
	const untilMs = lab.journal.nowMs() + REAL_SPEED.extraMs;
	while (
		measured.some(pair => beyondCablesMs(pair) > DOUBT_MS_MAX) &&
		realRounds.length < REAL_SPEED.roundsMax &&
		lab.journal.nowMs() < untilMs
	) {
		realRounds.push(await askPunctualRound(lab, pairs, realProbe));
		measured = separated(soFar());
	}
	if (contradictsRealSpeed(soFar())) {
		return null;
	}
	lab.journal.record({
		kind: 'note',
		topic: 'slow-motion',
		text: 'Idle round trips were timed in slow motion, which leaves out the time that the lab’s own software takes. Any other delay at real speed counts.',
		values: {factor: scale.slowdown},
	});
	const byPair = new Map(answered.map((pairTrips, index) => [pairTrips, measured[index]]));
	return first.trips.map(pairTrips => byPair.get(pairTrips) ?? rttPair(pairTrips));
}

/** The probe at real speed. It is so rare that it builds no queue of its own on a slow cable. */
function realSpeedProbe(lab: Lab, pairs: Pairs, probe: RttProbe): RttProbe {
	const {countMin, countMax, total, roundMs} = REAL_SPEED;
	const intervalMs = Math.max(probe.intervalMs, gentleIntervalMs(lab, pairs));
	const affordable = Math.floor(Math.min(total / pairs.length, roundMs / intervalMs));
	const count = Math.min(probe.count, countMax, Math.max(countMin, affordable));
	return {...probe, count, intervalMs};
}

/** Asks again if the host stood still for most of a round. A host that does so each time is too slow. */
async function askPunctualRound(lab: Lab, pairs: Pairs, probe: RttProbe): Promise<PacedRound> {
	const round = await askRound(lab, pairs, probe);
	return isTooSlow(round.pace) ? askRound(lab, pairs, probe) : round;
}

/** Returns a function that gathers the round trips of these pairs from rounds at real speed, with the lab's own work in them. */
function realSpeedReader(
	lab: Lab,
	pairs: readonly PairRoundTrips[],
): (rounds: readonly PacedRound[]) => readonly RealSpeed[] {
	const handOvers = pairs.map(handOversUnder(lab));
	return rounds => {
		const pace = paceOfAll(rounds.map(round => round.pace));
		const none = pairs.map(pair => ({...pair, sent: 0, rttsUs: []}));
		return rounds
			.reduce<readonly PairRoundTrips[]>((all, {trips}) => mergeRoundTrips(all, trips), none)
			.map((trips, index) => ({
				trips,
				work: labWork(pace, handOvers[index] ?? 0),
				lateUs: pace.lateUs,
				isOverloaded: isStarved(lab),
			}));
	};
}

/** Whether a process on the probes' path may wait for a processor far longer than the probers and the patch panel do. */
const isStarved = ({machine, journal}: Lab): boolean =>
	isOverloaded(machine) || notesOnTopic(journal.history(), 'real-time-lost').length > 0;

async function atScale<Result>(
	lab: Lab,
	scale: Scale,
	measure: () => Promise<Result>,
): Promise<Result> {
	lab.traffic.scale = scale;
	try {
		await setAllCables(lab);
		return await measure();
	} finally {
		lab.traffic.scale = FULL_SCALE;
		await setAllCables(lab);
	}
}

/** Times all pairs, and then the slowest for the rest of the round trips. */
async function measureSlowed(
	lab: Lab,
	atRealSpeed: readonly RealSpeed[],
	probe: RttProbe,
): Promise<SlowMotionMeasurement> {
	const intervalMs = intervalMsOf(lab, pairsOf(atRealSpeed), probe);
	const count = countForAll({pairCount: atRealSpeed.length, count: probe.count, intervalMs});
	// An expectation also counts the round trips that were lost, for which every pair needs them all.
	if (count === probe.count || probe.isJudged === true) {
		return measureRounds(lab, atRealSpeed, {...probe, extraMs: EXTRA_MS});
	}
	const extraMs = EXTRA_MS / 2;
	const all = await measureRounds(lab, atRealSpeed, {...probe, count, extraMs});
	const places = findSlowest(separated(all));
	const slowest = places.flatMap(index => atRealSpeed[index] ?? []);
	const further = await measureRounds(lab, slowest, {
		...probe,
		count: probe.count - count,
		extraMs,
	});
	return withFurtherRounds(all, further, places);
}

const pairsOf = (atRealSpeed: readonly RealSpeed[]): Pairs =>
	atRealSpeed.map(({trips: {from, to}}) => [from, to] as const);

/** Measures the rounds in slow motion, and further ones while in doubt. It keeps those in which the lab was least late, whatever they measured. */
async function measureRounds(
	lab: Lab,
	atRealSpeed: readonly RealSpeed[],
	{extraMs, ...probe}: RttProbe & {readonly extraMs: number},
): Promise<SlowMotionMeasurement> {
	const pairs = pairsOf(atRealSpeed);
	const wanted = Math.min(probe.count, Math.max(2, Math.ceil(probe.count / ROUND_COUNT_MAX)));
	const rounds: SlowMotionRound[] = [];
	for (let left = probe.count; left > 0;) {
		const count = Math.ceil(left / (wanted - rounds.length));
		rounds.push(await askRound(lab, pairs, {...probe, count}));
		left -= count;
	}
	const measurement = {
		atRealSpeed,
		factor: lab.traffic.scale.slowdown,
		jitterMs: certainJitterMs(lab.network, lab.active(), isStarved(lab)),
		tunnelMs: tunnelMsUnder(lab.network, lab.active()),
	};
	const untilMs = lab.journal.nowMs() + extraMs;
	for (;;) {
		const kept = {...measurement, rounds: calmest(rounds, wanted)};
		// More slow motion cannot settle what real speed has added.
		const isCertain = separated(kept).every(
			pair => hostDoubtMs(pair) - beyondCablesMs(pair) <= DOUBT_MS_MAX,
		);
		const wasPunctual = kept.rounds.every(
			({lateUs}) => lateUs / measurement.factor <= 1000 * DOUBT_MS_MAX,
		);
		if (isCertain || wasPunctual || lab.journal.nowMs() > untilMs) {
			return kept;
		}
		rounds.push(await askRound(lab, pairs, {...probe, count: Math.ceil(probe.count / wanted)}));
	}
}

/** The time between two round trips of a pair while these pairs are probed together. */
const intervalMsOf = ({network}: Lab, pairs: Pairs, {intervalMs}: RttProbe): number =>
	Math.max(
		roundTripIntervalMs(intervalMs, pairs.length),
		pairs.length * openVswitchHops(network, pairs) * OPEN_VSWITCH_GAP_MS,
	);

/** Measures one round, with all pairs in parallel. */
async function askRound(lab: Lab, pairs: Pairs, probe: RttProbe): Promise<PacedRound> {
	const {count} = probe;
	const ask = await prepareProberCommands(
		placeIn(lab, 'prober'),
		pairs,
		byOne(pingWords(count, intervalMsOf(lab, pairs, probe))),
	);
	const {result, lateUs} = await lab.lateness.latestDuring(() => ask(pairs.length));
	const pace = hostPace(result, lateUs);
	return {
		trips: result.pairs.map(pair => roundTripsIn(pair, count, 1)),
		lateUs: pace.lateUs.max,
		pace,
	};
}
