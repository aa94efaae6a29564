/** The round trips under load that `ring-under-load` judges, and how its result stores them. */
import type {Network} from '../../../model/network/network.types.ts';
import {judgedLoadsOf} from '../../../model/workload/traffic/loads.ts';
import {
	isBurst,
	linksInUse,
	type LoadedRoundTrip,
	roundTripInUse,
	slowest,
	worstInUse,
} from '../../../model/workload/traffic/round-trips.ts';
import type {CheckInput, CheckOutcome} from '../check.types.ts';
import {roundedMs} from '../_words.ts';
import {type LoadedFallback, loadedFallback} from './_fallback.ts';
import {
	describeLoadCause,
	listUndeclaredLoads,
	type LoadedAnswer,
	slowestUnderLoad,
	slowestWithoutFailure,
} from './_loaded.ts';
import {figures} from '../_figures.ts';

export type LoadFigures = {
	/** The slowest forecast round trip on the links in use, or `null` if no judged traffic delays corosync. */
	readonly trip: LoadedRoundTrip | null;
	/** The round trip under traffic that the design does not declare, and that is therefore not judged. It is `null` unless it is slower than `trip`. */
	readonly undeclared: LoadedRoundTrip | null;
	/** What the runs measured under load, or `null` if none did. */
	readonly observed: LoadedAnswer | null;
	readonly fallback: LoadedFallback | null;
};

export function loadFiguresOf({network, runs}: CheckInput): LoadFigures {
	const trip = roundTripInUse(network);
	return {
		trip,
		undeclared: findSlowerUndeclaredTrip(network, trip),
		observed: slowestUnderLoad(runs, linksInUse(network)),
		fallback: loadedFallback(network),
	};
}

function findSlowerUndeclaredTrip(
	network: Network,
	judged: LoadedRoundTrip | null,
): LoadFigures['undeclared'] {
	const loads = listUndeclaredLoads(network);
	const worst = slowest([judged, slowestWithoutFailure(network, loads)]);
	return worst === judged ? null : worst;
}

/** Returns the worst round trip under sustained load. A burst drains within 100 ms, so it causes no token loss. */
export function findSustainedTrip(network: Network, trip: LoadedRoundTrip): LoadedRoundTrip | null {
	return isBurst(trip)
		? worstInUse(network, {loads: judgedLoadsOf(network), withoutBursts: true})
		: trip;
}

export function toLoadValues({
	trip: judged,
	undeclared,
	observed,
	fallback,
}: LoadFigures): CheckOutcome['values'] {
	const trip = judged ?? undeclared;
	return {
		...(judged === null && undeclared !== null && {onlyUndeclared: true}),
		...figures({rttMsMax: trip && roundedMs(trip.rttMs)}),
		...(trip !== null && {
			cause: describeLoadCause(trip),
			...(trip.failure !== null && figures({failure: trip.failure.title})),
			idleMs: roundedMs(trip.idleMs),
			bufferBytes: trip.queues[0]?.queueBytes ?? null,
		}),
		...(undeclared !== null && {
			undeclaredRttMsMax: roundedMs(undeclared.rttMs),
			undeclaredKind: undeclared.load.kind,
		}),
		...(observed !== null && {
			p50Ms: observed.p50Ms,
			p99Ms: observed.p99Ms,
			p99Evidence: observed.run.evidence,
		}),
		...(fallback !== null && {
			fallbackLink: fallback.ring.linkNumber,
			...figures({fallbackRttMsMax: roundedMs(fallback.trip.rttMs)}),
			fallbackCause: describeLoadCause(fallback.trip),
		}),
	};
}
