/**
 * The span of a history that an expectation covers. It goes by the order of events, because many share an instant. No other part of
 * the judge knows the version of a test.
 *
 *     first step ──── before ──── moment ──── watch ──── next change
 *
 * The moment is when the expectation is judged, and the mark is the event that records it. A limit, such as `downtimeMax`, counts both
 * parts. A state, such as `quorate`, has to be true at the moment, and to stay true during the watch.
 */
import type {Claim, Expectation} from '../../interface/expectation.types.ts';
import type {FaultEvent, HistoryEvent} from '../../interface/history.types.ts';
import type {ScenarioRun} from '../../interface/run.types.ts';
import {MOMENTS, WAITED} from '../../interface/stored-words.ts';
import {aroundPhase} from '../../interface/timeline.ts';
import {isSlight} from '../doubts/crippled.ts';
import {stepIdOf} from '../faults/fault-words.ts';
import type {CoveredSpan, Mark} from './answer.types.ts';
import {expectsHealth, isCountedClaim, isRunStep, subjectOf} from './claims.ts';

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
	// Only an `expect` of version 2 has `isAboutActiveFaults`.
	const watchOf =
		marked.expectation.isAboutActiveFaults === true ? watchInVersionTwo : watchInVersionOne;
	const beginSeq = marked.mark.startSeq ?? beginInOlderRun(marked)?.seq ?? 0;
	return {before: marked.events.filter(({seq}) => seq >= beginSeq), ...watchOf(marked)};
}

/** Finds the start in an older run, which did not record it. If the steps repeat for each target, a turn starts at the previous turn's last mark. */
function beginInOlderRun({
	run,
	events,
	expectation: {turn, since},
}: Marked): HistoryEvent | undefined {
	const marks = events.filter(event => event.kind === 'expectation');
	const expectationAt = ({moment}: Mark) =>
		run.expectations?.find(candidate => candidate.moment === moment);
	return (
		marks.findLast(mark => turn !== undefined && expectationAt(mark)?.turn !== turn) ??
		marks.find(mark => since !== undefined && !isRunStep(expectationAt(mark))) ??
		aroundPhase(run.events, 'faults').during[0]
	);
}

type Watch = Omit<CoveredSpan, 'before'>;

/** Version 2: everything is watched until the next change. A state is watched beyond its faults only if the cluster had not settled under them. */
function watchInVersionTwo(marked: Marked): Watch {
	const {watch, rest} = aroundWatchEnd(marked);
	const lastEnd = watch.findLastIndex(({kind}) => kind === 'fault');
	const upToEnd = [...marked.events, ...watch.slice(0, lastEnd + 1)];
	const lastStart = upToEnd.findLastIndex(
		event => event.kind === 'fault' && event.action === 'start',
	);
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

/**
 * Version 1: the last expectations are watched while any fault lasts. Earlier ones are watched only for what held from the start of
 * their `within`, and until a fault ends. Nothing is watched after a later expectation of the same subject.
 */
function watchInVersionOne(marked: Marked): Watch {
	const {watch, rest} = aroundWatchEnd(marked);
	const isLast = !rest.some(
		event =>
			event.kind === 'expectation' &&
			event.moment !== MOMENTS.afterRepair &&
			event.moment !== MOMENTS.inBackground,
	);
	// A fault that comes and goes ends with the last of its events.
	const ends = new Map(
		watch.flatMap((event, index) => (event.kind === 'fault' ? [[stepIdOf(event), index]] : [])),
	);
	const untilFirstEnd =
		marked.expectation.withinMs === null ? [] : watch.slice(0, Math.min(...ends.values()));
	const isOver = ends.size > 0 && faultsInForce([...marked.events, ...watch]).length === 0;
	const untilLastEnd = isOver ? watch.slice(0, Math.max(...ends.values())) : watch;
	const [states, limits] = isLast ? [untilLastEnd, watch] : [untilFirstEnd, untilFirstEnd];
	const moments = new Set(
		limits.flatMap(event => (event.kind === 'expectation' ? event.moment : [])),
	);
	const later = (marked.run.expectations ?? []).filter(({moment}) => moments.has(moment));
	const replaced = new Set(later.flatMap(({claims}) => claims.map(subjectOf)));
	const watchOf = (claim: Claim): Events =>
		isCountedClaim(claim) ? limits : expectsHealth(claim) ? states : [];
	return {
		watchOf: claim => (replaced.has(subjectOf(claim)) ? [] : watchOf(claim)),
		endsInHeal: false,
		watchesLateStates: isLast,
		needsSettling: false,
	};
}

/** Splits the events after the mark where the watch ends. Older runs record that end only after `within`, and name no moments. */
function aroundWatchEnd({after, mark, expectation}: Marked): {
	readonly watch: Events;
	readonly rest: Events;
} {
	const named = after.findLastIndex(
		event => event.kind === 'waited' && event.covers?.includes(mark.moment) === true,
	);
	const isUnnamedEnd = (event: HistoryEvent): boolean =>
		event.kind === 'waited' &&
		(event.condition === WAITED.nextChange || event.condition === WAITED.earlyChange) &&
		event.covers === undefined;
	const end = named === -1 && expectation.withinMs !== null ? after.findIndex(isUnnamedEnd) : named;
	return {watch: after.slice(0, end + 1), rest: after.slice(end + 1)};
}

export const isSettling = (event: HistoryEvent): boolean =>
	event.kind === 'waited' && event.condition === WAITED.settled && event.outcome === 'met';

export const isEarlyEnd = (event: HistoryEvent | undefined): boolean =>
	event?.kind === 'waited' && event.condition === WAITED.earlyChange;

/** The start events of the faults that are in force after these events. */
export function faultsInForce(events: Events): readonly FaultEvent[] {
	const latest = new Map(
		events.flatMap(event => (event.kind === 'fault' ? [[event.id, event]] : [])),
	);
	return [...latest.values()].filter(({action}) => action === 'start');
}
