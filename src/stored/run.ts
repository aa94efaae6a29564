/**
 * Migrates a saved run. A test of version 1 did not go on for as long as today's rules watch, so they would leave its passes
 * without an answer. Each of its expectations therefore gets the span that it had, as data.
 */
import {uniq} from 'es-toolkit/array';
import type {Expectation, Mark} from '../engines/interface/expectation.types.ts';
import type {HistoryEvent} from '../engines/interface/history.types.ts';
import type {ScenarioRun} from '../engines/interface/run.types.ts';
import {MOMENTS, WAITED} from '../engines/interface/stored-words.ts';
import {inTimeOrder} from '../engines/interface/timeline.ts';
import {claimWords, isRunStep, subjectOf} from '../engines/readings/claims.ts';
import {faultsInForce, watchEndIndex} from '../judge/expectations/span.ts';
import {stepIdOf} from '../engines/readings/faults/fault-words.ts';
import {withPairs} from '../engines/interface/round-trip-bounds.ts';

type Events = readonly HistoryEvent[];

export const migrateRun = (run: ScenarioRun): ScenarioRun =>
	withSpans({
		...run,
		events: run.events.map(event => (run.evidence === 'measured' ? ofLab(event) : event)),
	});

/** The most that a lab added to a round trip, for the runs that did not measure it. */
const UNMEASURED_LAB_MS_MAX = 2;

/** The first labs did not measure their own work, and had their `slowdown` in the note on slow motion. */
function ofLab(event: HistoryEvent): HistoryEvent {
	if (event.kind === 'note' && event.topic === 'slow-motion' && 'slowdown' in event.values) {
		return {...event, topic: 'load-scale'};
	}
	return withPairs(event, pair =>
		pair.slowMotion === undefined
			? {...pair, labMsMax: pair.labMsMax ?? UNMEASURED_LAB_MS_MAX}
			: pair,
	);
}

/** The first releases did not say which claims were written as one, so each stands alone. */
function withKeys(expectation: Expectation): Expectation {
	if (expectation.written !== undefined) {
		return expectation;
	}
	const {place} = expectation;
	const claims = expectation.claims.map(claim => ({...claim, key: claimWords(claim)}));
	const written = uniq(claims.map(({key}) => key)).map(key => ({key, text: key, place}));
	return {...expectation, claims, written};
}

function withSpans(run: ScenarioRun): ScenarioRun {
	const {expectations = []} = run;
	if (expectations.length === 0) {
		return run;
	}
	const ordered = inTimeOrder(run.events);
	const marks = ordered.filter(event => event.kind === 'expectation');
	return {
		...run,
		events: run.events.map(event =>
			event.kind === 'expectation' && event.startSeq === undefined
				? withStart(event, marks.slice(0, marks.indexOf(event)), expectations)
				: event,
		),
		expectations: expectations.map(expectation =>
			withKeys(
				isOfVersionOne(expectation) ? withWatch(expectation, ordered, expectations) : expectation,
			),
		),
	};
}

/** The first releases did not record where a limit begins to count. A turn began at the previous turn's last mark. */
function withStart(mark: Mark, earlier: readonly Mark[], all: readonly Expectation[]): Mark {
	const expectationAt = ({moment}: Mark) => all.find(candidate => candidate.moment === moment);
	const {turn, since} = expectationAt(mark) ?? {};
	const start =
		earlier.findLast(other => turn !== undefined && expectationAt(other)?.turn !== turn) ??
		earlier.find(other => since !== undefined && !isRunStep(expectationAt(other)));
	return start === undefined ? mark : {...mark, startSeq: start.seq};
}

const isAtStep = ({moment}: {readonly moment: string}): boolean =>
	moment !== MOMENTS.afterRepair && moment !== MOMENTS.inBackground;

const isOfVersionOne = (expectation: Expectation): boolean =>
	isAtStep(expectation) && !isRunStep(expectation) && expectation.isAboutActiveFaults !== true;

/**
 * The last expectations were watched while any fault lasted. Earlier ones were watched only for what held from the start of
 * their `within`, and until a fault ended. Nothing was watched after a later expectation of the same subject.
 */
function withWatch(
	expectation: Expectation,
	events: Events,
	all: readonly Expectation[],
): Expectation {
	const index = events.findIndex(
		event => event.kind === 'expectation' && event.moment === expectation.moment,
	);
	if (index === -1) {
		return expectation;
	}
	const after = events.slice(index + 1);
	const watch = after.slice(0, endIndex(expectation, after) + 1);
	const isLast = !after
		.slice(watch.length)
		.some(event => event.kind === 'expectation' && isAtStep(event));
	// A fault that comes and goes ends with the last of its events.
	const ends = new Map(
		watch.flatMap((event, at) => (event.kind === 'fault' ? [[stepIdOf(event), at]] : [])),
	);
	const untilFirstEnd =
		expectation.withinMs === null ? [] : watch.slice(0, Math.min(...ends.values()));
	const isOver =
		ends.size > 0 && faultsInForce(events.slice(0, index + 1 + watch.length)).length === 0;
	const untilLastEnd = isOver ? watch.slice(0, Math.max(...ends.values())) : watch;
	const [states, limits] = isLast ? [untilLastEnd, watch] : [untilFirstEnd, untilFirstEnd];
	const later = new Set(
		limits.flatMap(event => (event.kind === 'expectation' ? event.moment : [])),
	);
	return {
		...expectation,
		watch: {
			statesUntilSeq: states.at(-1)?.seq ?? null,
			limitsUntilSeq: limits.at(-1)?.seq ?? null,
			except: all.flatMap(({moment, claims}) => (later.has(moment) ? claims.map(subjectOf) : [])),
			hasLateStates: isLast,
		},
	};
}

/** The first releases recorded the end of a watch only after `within`, and named no moments in it. */
function endIndex({moment, withinMs}: Expectation, after: Events): number {
	const named = watchEndIndex(after, moment);
	const isUnnamedEnd = (event: HistoryEvent): boolean =>
		event.kind === 'waited' &&
		(event.condition === WAITED.nextChange || event.condition === WAITED.earlyChange) &&
		event.covers === undefined;
	return named === -1 && withinMs !== null ? after.findIndex(isUnnamedEnd) : named;
}
