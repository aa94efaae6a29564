/** `roundTripMax` has to keep holding through its watch, in which the driver measures again once the cluster has settled. */
import {uniq} from 'es-toolkit/array';
import type {CableId} from '../../core/ids.ts';
import {formatDurationMs} from '../../core/units.ts';
import type {Network} from '../../model/network/network.types.ts';
import {cableOf, lookupOf, portKey} from '../../model/network/queries/lookup.ts';
import type {Claim} from '../../engines/interface/expectation.types.ts';
import type {HistoryEvent} from '../../engines/interface/history.types.ts';
import {followSituation, situationAfter} from '../../engines/readings/situation.ts';
import type {Case, ClaimAnswer} from './answer.types.ts';
import {cutShort} from './kept-answer.ts';
import {
	between,
	impairedCables,
	linkText,
	probedPairs,
	judgeRoundTripClaim,
} from '../../engines/readings/measurements/round-trip-answer.ts';
import {unknownAnswer} from '../../engines/readings/measurements/answers.ts';
import type {MeasuredCase} from '../../engines/readings/measurements/measurement.types.ts';
import {unlessEstimated} from './round-trip-range.ts';

type RoundTrip = Extract<Claim, {kind: 'round-trip'}>;

/** Completes the answer to round trips that were short enough in time. */
export function judgeRoundTripsInWatch(
	answer: ClaimAnswer,
	context: Case,
	claim: RoundTrip,
): ClaimAnswer {
	const watch = context.span.watchOf(claim);
	const repeats = repeatsIn(watch, context);
	const first = unlessEstimated(answer, claim.rttMsMax, context);
	let open = first.status === 'unknown' ? first : undefined;
	for (const repeat of repeats) {
		const again = unlessEstimated(
			judgeRoundTripClaim(claim.rttMsMax, repeat),
			claim.rttMsMax,
			repeat,
		);
		const {atMs} = repeat.later[0] ?? context.mark;
		const found = `it held at first, but after ${formatDurationMs(atMs - context.mark.sinceMs)} ${again.found}`;
		if (again.status === 'fail') {
			return {...again, found, failedAtMs: atMs, hasHeld: true};
		}
		open ??= again.status === 'unknown' ? {...again, found} : undefined;
	}
	if (open !== undefined) {
		return open;
	}
	const found = unmeasuredReturn(context, {watch, repeats});
	return found === null ? {...answer, ...cutShort(context, claim)} : unknownAnswer(found);
}

/** A measurement has one probe for each link, so it begins wherever the first link is probed. */
function repeatsIn(
	watch: readonly HistoryEvent[],
	{network, events, mark}: Case,
): readonly MeasuredCase[] {
	const pathOf = (event: HistoryEvent): string | undefined =>
		event.kind === 'probe' &&
		event.result.kind === 'rtt' &&
		event.repeats?.includes(mark.moment) === true
			? event.result.path
			: undefined;
	const probes = watch.filter(event => pathOf(event) !== undefined);
	const [firstPath] = probes.map(pathOf);
	return probes
		.filter(probe => pathOf(probe) === firstPath)
		.map(probe => ({
			network,
			events: [...events, ...watch.slice(0, watch.indexOf(probe))],
			later: probes.slice(probes.indexOf(probe)),
		}));
}

type Watched = {readonly watch: readonly HistoryEvent[]; readonly repeats: readonly MeasuredCase[]};

/**
 * Says why the measurements prove nothing, or returns `null`. A cable that was down at each of them may be up in between while it is
 * impaired, as under a flap, and nothing shows its round trips then.
 */
function unmeasuredReturn(context: Case, {watch, repeats}: Watched): string | null {
	const {network, events, later} = context;
	const situation = followSituation(network);
	situation.read(events);
	// Faults that end together leave no time between them.
	const states = new Map(watch.map(event => [event.atMs, situation.see(event).broken]));
	const [measured, watched] = [
		[context, ...repeats].map(measurement => situationAfter(network, measurement.events).broken),
		uniq([...states.values()]),
	].map(all => all.map(broken => impairedCables(network, broken, () => true)));
	for (const pair of probedPairs(later)) {
		const measuredCables = new Set(measured?.flatMap(impairedOn => impairedOn(pair)));
		const returned = watched
			?.flatMap(impairedOn => impairedOn(pair))
			.find(
				cable => !measuredCables.has(cable) && (pair.p99Ms === null || !staysSpare(network, cable)),
			);
		if (returned !== undefined) {
			return pair.p99Ms === null
				? `${between(pair)} had no path${linkText(pair)} when it was measured, and got an impaired one later; expect it while that link is up`
				: `the cable ${returned} was not in use when it was measured, and came back impaired; expect it while that cable is up`;
		}
	}
	return null;
}

/** Whether a cable is in an active-backup bond, which does not return to a repaired cable while its other one works. */
function staysSpare(network: Network, id: CableId): boolean {
	const {a, b} = cableOf(network, id);
	return [a, b].some(end => {
		const bond = lookupOf(network).masters.get(portKey(end))?.over;
		return bond?.kind === 'bond' && bond.mode === 'active-backup';
	});
}
