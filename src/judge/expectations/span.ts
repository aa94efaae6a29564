/**
 * The span of a history that an expectation covers. It goes by the order of events, because many share an instant.
 *
 *     first step ──── before ──── moment ──── watch ──── next change
 *
 * The moment is when the expectation is judged, and the mark is the event that records it. A limit, such as `downtimeMax`, counts both
 * parts. A state, such as `quorate`, has to be true at the moment, and to stay true during the watch.
 */
import type {Claim, Expectation, Mark} from '../../engines/interface/expectation.types.ts';
import type {FaultEvent, HistoryEvent} from '../../engines/interface/history.types.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {WAITED} from '../../engines/interface/stored-words.ts';
import {aroundPhase} from '../../engines/interface/timeline.ts';
import {isSlight} from '../../engines/readings/crippled.ts';
import type {CoveredSpan} from './answer.types.ts';
import {expectsHealth, isCountedClaim, subjectOf} from '../../engines/readings/claims.ts';
import {isFaultStart, isSettling} from '../../engines/interface/events.ts';

type Events = readonly HistoryEvent[];

/** An expectation, with its history split at its mark. */
type Marked = {
	readonly run: ScenarioRun;
	readonly expectation: Expectation;
	readonly mark: Mark;
	readonly events: Events;
	readonly after: Events;
};

export function coveredSpan(marked: Marked): CoveredSpan {
	const {run, mark, events, expectation, after} = marked;
	const beginSeq = mark.startSeq ?? aroundPhase(run.events, 'faults').during[0]?.seq ?? 0;
	return {
		before: events.filter(({seq}) => seq >= beginSeq),
		...(expectation.watch === undefined
			? watchInHistory(marked)
			: givenWatch(expectation.watch, after)),
	};
}

type Watch = Omit<CoveredSpan, 'before'>;

/** Everything is watched until the next change. A state is watched beyond its faults only if the cluster had not settled under them. */
function watchInHistory(marked: Marked): Watch {
	const length = watchEndIndex(marked.after, marked.mark.moment) + 1;
	const [watch, rest] = [marked.after.slice(0, length), marked.after.slice(length)];
	const lastEnd = watch.findLastIndex(({kind}) => kind === 'fault');
	const upToEnd = [...marked.events, ...watch.slice(0, lastEnd + 1)];
	const lastStart = upToEnd.findLastIndex(isFaultStart);
	const hadSettled =
		lastEnd !== -1 &&
		faultsInForce(upToEnd).length === 0 &&
		upToEnd.slice(lastStart).some(isSettling);
	const states = hadSettled ? watch.slice(0, lastEnd + 1) : watch;
	// A claim that something is down need not last, because a failover may end it. But without `within` and under a slight fault, such as
	// a little delay, it has to last. That fault's end decides the moment, and could otherwise catch a failover halfway.
	const isUnderSlightFault =
		marked.expectation.withinMs === null &&
		faultsInForce(marked.events).some(
			fault => marked.mark.about?.includes(fault.id) === true && isSlight(fault),
		);
	const next = rest.find(({kind}) => kind === 'fault' || kind === 'phase');
	const hasToLast = (claim: Claim): boolean =>
		expectsHealth(claim) || claim.kind === 'round-trip' || isUnderSlightFault;
	return {
		watchOf: claim => (isCountedClaim(claim) ? watch : hasToLast(claim) ? states : []),
		endsInHeal: next?.kind === 'fault' && next.action === 'heal' && !isEarlyEnd(watch.at(-1)),
		watchesLateStates: true,
		needsSettling: true,
	};
}

function givenWatch(given: NonNullable<Expectation['watch']>, after: Events): Watch {
	const upTo = (last: number | null): Events =>
		after.slice(0, after.findIndex(({seq}) => seq === last) + 1);
	const [states, limits] = [upTo(given.statesUntilSeq), upTo(given.limitsUntilSeq)];
	const watchOf = (claim: Claim): Events =>
		isCountedClaim(claim) ? limits : expectsHealth(claim) ? states : [];
	return {
		watchOf: claim => (given.except.includes(subjectOf(claim)) ? [] : watchOf(claim)),
		endsInHeal: false,
		watchesLateStates: given.hasLateStates,
		needsSettling: false,
	};
}

/** Returns the index of the event that ends the watch of a moment, or -1 if there is none. */
export const watchEndIndex = (events: Events, moment: string): number =>
	events.findLastIndex(event => event.kind === 'waited' && event.covers?.includes(moment) === true);

export const isEarlyEnd = (event: HistoryEvent | undefined): boolean =>
	event?.kind === 'waited' && event.condition === WAITED.earlyChange;

/** The start events of the faults that are in force after these events. */
export function faultsInForce(events: Events): readonly FaultEvent[] {
	const latest = new Map(
		events.flatMap(event => (event.kind === 'fault' ? [[event.id, event]] : [])),
	);
	return [...latest.values()].filter(({action}) => action === 'start');
}
