/** Reads from a history how long an expectation has to keep holding after its moment. */
import type {Claim} from '../../interface/expectation.types.ts';
import type {FaultEvent, HistoryEvent} from '../../interface/history.types.ts';
import {inOrder} from '../../interface/timeline.ts';
import {MOMENTS, WAITED} from '../../interface/stored-words.ts';
import {stepIdOf} from '../faults/fault-words.ts';
import type {Case, ClaimAnswer} from './answer.types.ts';

type Events = readonly HistoryEvent[];

export type WatchedTime = {
	/** The events through which a state, such as `quorate`, has to last. */
	readonly states: Events;
	/** The events that a limit, such as `reset`, covers. */
	readonly limits: Events;
	readonly isWatched: (claim: Claim, answer: ClaimAnswer) => boolean;
	/** When a `heal` step ended the watch. An outage that lasts until then has no length of its own. */
	readonly healedMs?: number | undefined;
};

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

/** Splits the events after the mark where the watch ends. Older runs record that end only after `within`, and name no moments. */
function aroundWatchEnd({run, mark, expectation}: Case): {
	readonly watch: Events;
	readonly rest: Events;
} {
	const after = inOrder(run.events.filter(({seq}) => seq > mark.seq));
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

/** Version 2: everything is watched until the next change. A state is watched beyond its faults only if the cluster had not settled under them. */
export function timeUnderFaults(one: Case): WatchedTime {
	const {watch, rest} = aroundWatchEnd(one);
	const lastEnd = watch.findLastIndex(({kind}) => kind === 'fault');
	const upToEnd = [...one.events, ...watch.slice(0, lastEnd + 1)];
	const lastStart = upToEnd.findLastIndex(
		event => event.kind === 'fault' && event.action === 'start',
	);
	const hadShown =
		lastEnd !== -1 &&
		faultsInForce(upToEnd).length === 0 &&
		upToEnd.slice(lastStart).some(isSettling);
	const next = rest.find(({kind}) => kind === 'fault' || kind === 'phase');
	const isHealed = next?.kind === 'fault' && next.action === 'heal' && !isEarlyEnd(watch.at(-1));
	return {
		states: hadShown ? watch.slice(0, lastEnd + 1) : watch,
		limits: watch,
		isWatched: () => true,
		healedMs: isHealed ? watch.at(-1)?.atMs : undefined,
	};
}

/**
 * Version 1: the last expectations are watched while any fault lasts. Earlier ones are watched only for what held from the start of
 * their `within`, and until a fault ends. Nothing is watched after a later expectation of the same subject.
 */
export function timeInVersionOne(one: Case): WatchedTime {
	const {watch, rest} = aroundWatchEnd(one);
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
		one.expectation.withinMs === null ? [] : watch.slice(0, Math.min(...ends.values()));
	const isOver = ends.size > 0 && faultsInForce([...one.events, ...watch]).length === 0;
	const untilLastEnd = isOver ? watch.slice(0, Math.max(...ends.values())) : watch;
	const [states, limits] = isLast ? [untilLastEnd, watch] : [untilFirstEnd, untilFirstEnd];
	const moments = new Set(
		limits.flatMap(event => (event.kind === 'expectation' ? event.moment : [])),
	);
	const later = (one.run.expectations ?? []).filter(({moment}) => moments.has(moment));
	const replaced = new Set(later.flatMap(({claims}) => claims.map(subjectOf)));
	return {
		states,
		limits,
		isWatched: (claim, {trueSinceMs, measured}) =>
			!replaced.has(subjectOf(claim)) && (isLast || trueSinceMs === undefined || measured === 0),
	};
}

const subjectOf = (claim: Claim): string =>
	'name' in claim ? `${claim.kind} ${claim.name}` : claim.kind;
