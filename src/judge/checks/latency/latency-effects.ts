import {maxOf} from '../../../core/lists.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Check, CheckInput} from '../check.types.ts';
import {idlePairs, calculateTokenTiming, type TokenTiming, tunnelsBetween} from './_latency.ts';
import {evidenceOf, failed, forCluster, NO_PATH, passed} from '../_outcome.ts';
import {
	describeDelayRamp,
	findRampLimits,
	findRoundTripAt,
	rampSteps,
	type RampStep,
} from './_ramps.ts';
import {roundedMs} from '../_words.ts';
import {figures} from '../_figures.ts';
import {designedRttMsMax, ringBudgets} from './_round-trips.ts';
import {allNodesMeet, distancesAreKnown} from '../_premises.ts';
import {maxBy} from 'es-toolkit/array';

export const latencyEffects: Check = {
	id: 'latency-effects',
	titles: {
		pass: 'Latency leaves enough time for the token',
		fail: 'Latency is too high for the token timeout',
	},
	category: 'latency',
	source:
		'Run in the lab with corosync 3.1.7 over delayed cables: rotation is about N · D, ' +
		'an ordered write N · D / 2, and the membership breaks at D > T / N (D: one way, T: effective token).',
	gate: false,
	premises: [allNodesMeet, distancesAreKnown],
	costs: 'whole',
	judge: forCluster(input => {
		const {network, runs} = input;
		const trip = findSlowestRoundTrip(input);
		const timing = trip === null ? null : calculateTokenTiming(network, trip.rttMs);
		if (trip === null || timing === null) {
			return NO_PATH;
		}
		const {rotationMs, orderedWriteMs, breaksAtRttMs, resendsAboveRotationMs} = timing;
		const ramp = rampSteps(network, runs, 'oneWayDelayMs');
		const evidence = evidenceOf([...trip.runs, ...ramp.map(({run}) => run)]);
		const values = {
			rttMs: roundedMs(trip.rttMs),
			...figures({p99Ms: trip.p99Ms}),
			...trip.tunnels,
			...(trip.hostWasBusy && {hostWasBusy: true}),
			designedRttMsMax: designedRttMsMax(network),
			rotationMs: roundedMs(rotationMs),
			orderedWriteMs: roundedMs(orderedWriteMs),
			breaksAtRttMs: roundedMs(breaksAtRttMs),
			...rampValues(ramp),
		};
		const summary =
			`At a median round trip of ${formatDurationMs(trip.rttMs)}, a token rotation takes about ` +
			`${formatDurationMs(timing.rotationMs)} and an ordered write about ${formatDurationMs(timing.orderedWriteMs)}`;
		const limit = `memberships break above a round trip of about ${formatDurationMs(timing.breaksAtRttMs)}${describeRampResult(network, ramp, timing)}`;
		if (rotationMs > resendsAboveRotationMs) {
			return failed(
				{
					reason: `${summary}; corosync retransmits the token above ${formatDurationMs(timing.resendsAboveRotationMs)}, and ${limit}.`,
					remedy: 'Raise the token timeout, or run a separate cluster at each site.',
				},
				values,
				evidence,
			);
		}
		return passed(`${summary}; ${limit}.`, values, evidence);
	}),
};

/** Returns the slowest pair's round trip, from a run with reliable figures or else from the design. */
function findSlowestRoundTrip(input: CheckInput) {
	const answered = idlePairs(input).filter(({pair}) => pair.p50Ms !== null);
	const hostWasBusy = answered.some(({isSkewed}) => isSkewed);
	const [slowest] = answered.toSorted((a, b) => (b.pair.p99Ms ?? 0) - (a.pair.p99Ms ?? 0));
	if (slowest === undefined || hostWasBusy) {
		const designed = maxBy(ringBudgets(input.network), ({rttMs}) => rttMs) ?? null;
		return (
			designed && {
				rttMs: designed.rttMs,
				p99Ms: null,
				runs: [],
				tunnels: tunnelsBetween(input.network, designed),
				hostWasBusy,
			}
		);
	}
	return {
		rttMs: maxOf(answered.map(({pair}) => pair.p50Ms ?? 0)),
		p99Ms: slowest.pair.p99Ms,
		runs: answered.map(({run}) => run),
		tunnels: slowest.tunnels,
		hostWasBusy,
	};
}

function rampValues(ramp: readonly RampStep[]): Readonly<Record<string, number | null>> {
	return ramp.length === 0
		? {}
		: {
				wholeUpToRttMs: longestSurvivedRttMs(ramp),
				brokeAtRttMs: ramp.find(({broke}) => broke)?.rttP50Ms ?? null,
				brokeAtDelayMs: ramp.find(({broke}) => broke)?.value ?? null,
			};
}

/** Adds what a scenario with rising delays showed. The calculated `breaksAtRttMs` is an upper bound, so the membership may have broken sooner. */
function describeRampResult(
	network: Network,
	ramp: readonly RampStep[],
	{breaksAtRttMs}: TokenTiming,
): string {
	const text = describeDelayRamp(network, ramp);
	const {broken} = findRampLimits(ramp);
	const trip = broken && findRoundTripAt(broken, ramp);
	const isSooner = (trip?.ms ?? Infinity) < breaksAtRttMs;
	return text === '' ? '' : `${isSooner ? ' at the latest' : ''} (in the ramp: ${text})`;
}

/** Returns the longest round trip of the ramp before the membership first broke. */
function longestSurvivedRttMs(ramp: readonly RampStep[]): number | null {
	const firstBreak = ramp.findIndex(({broke}) => broke);
	const survived = firstBreak === -1 ? ramp : ramp.slice(0, firstBreak);
	const trips = survived.flatMap(({rttP50Ms}) => rttP50Ms ?? []);
	return trips.length === 0 ? null : maxOf(trips);
}
