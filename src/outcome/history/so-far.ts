/** Reads a run that goes on, up to a moment. Its times count from the history's own 0. */
import {ofKind} from '../../core/of-kind.ts';
import type {DeviceId} from '../../core/ids.ts';
import type {Evidence} from '../../engines/interface/engine.types.ts';
import {heldSpans} from '../../engines/interface/guest-spans.ts';
import type {HistoryEvent} from '../../engines/interface/history.types.ts';
import {REST_TOPIC, type Rest} from '../../engines/interface/rest.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {WAITED} from '../../engines/interface/stored-words.ts';
import type {Span} from '../../engines/interface/timeline.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {Outcome, Disruption} from '../outcome.types.ts';
import {readOutcome} from './read.ts';

export type SoFar = {
	readonly run: ScenarioRun;
	/** From 0 to just after the moment. */
	readonly within: Span;
	readonly rest: Rest;
	readonly outcome: Outcome;
};

export type Until = {
	readonly history: readonly HistoryEvent[];
	readonly atMs: number;
	readonly evidence: Evidence;
};

/** Events are stamped in whole microseconds, so a fault that began while time stood still may lie just after the present. */
const STAMP_MS = 0.001;

export function readSoFar(network: Network, {history, atMs, evidence}: Until): SoFar {
	const events = history.filter(event => event.atMs <= atMs + STAMP_MS);
	// A reading takes the last event for the end of the run, and rounds to milliseconds.
	const within = {fromMs: 0, toMs: Math.ceil(atMs) + 1};
	const end = {kind: 'note', topic: 'now', text: '', values: {}} as const;
	const run: ScenarioRun = {
		id: 'so-far',
		scenario: 'so-far',
		title: '',
		tags: [],
		evidence,
		status: 'completed',
		reason: null,
		durationMs: within.toMs,
		events: [...events, {...end, seq: Infinity, atMs: within.toMs}],
	};
	const rest = events.map(restAfter).findLast(found => found !== null) ?? 'settled';
	const restedMs = events.findLast(
		event => (restAfter(event) ?? 'under-way') !== 'under-way',
	)?.atMs;
	const {disruptions, unseen} = readOutcome(network, run, within);
	const changesMs = ofKind(events, 'fault').map(event => Math.round(event.atMs));
	const told = disruptions
		.map(entry => fromItsFault(entry, changesMs))
		.map(entry => (entry.fromMs >= (restedMs ?? 0) ? withoutBlame(entry) : entry));
	return {run, within, rest, outcome: {disruptions: told, unseen}};
}

function restAfter(event: HistoryEvent): Rest | null {
	if (event.kind === 'note' && event.topic === REST_TOPIC) {
		return event.values['rest'] as Rest;
	}
	return event.kind === 'fault' ? 'under-way' : null;
}

/** A stall counts from the last token that came through. That is at most this long before the fault that stops the next. */
const LAST_TOKEN_MS = 1000;

function fromItsFault(entry: Disruption, changesMs: readonly number[]): Disruption {
	const {subject, state, fromMs, toMs} = entry;
	const latestMs = Math.min(fromMs + LAST_TOKEN_MS, toMs ?? Infinity);
	const faultMs = changesMs.find(atMs => fromMs <= atMs && atMs < latestMs);
	return subject === 'cluster' && state === 'stalled' && faultMs !== undefined
		? {...entry, fromMs: faultMs}
		: entry;
}

/** A reading explains why a guest or the cluster is not back by its end. Before the cluster has come to rest, they may yet be. */
function withoutBlame(entry: Disruption): Disruption {
	if (entry.toMs !== null) {
		return entry;
	}
	if (entry.state === 'down') {
		return {...entry, cause: {kind: 'restarted'}};
	}
	return entry.subject === 'cluster' && entry.state === 'stalled'
		? {...entry, cause: {kind: 'new-membership'}}
		: entry;
}

/** The run as a what-if would have ended it: with a wait for the cluster to settle. */
export function endedWithWait({run, within, rest}: SoFar): ScenarioRun {
	const outcome = rest === 'settled' ? 'met' : 'limit';
	const wait = {kind: 'waited', condition: WAITED.settled, outcome} as const;
	return {
		...run,
		events: [...run.events.slice(0, -1), {...wait, seq: Infinity, atMs: within.toMs}],
	};
}

/** The same run without the record of these faults. */
export const withoutFaults = (run: ScenarioRun, ids: ReadonlySet<string>): ScenarioRun => ({
	...run,
	events: run.events.filter(event => event.kind !== 'fault' || !ids.has(event.id)),
});

/** The servers that answer for a floating address at the end. */
export const listHolders = (run: ScenarioRun, address: string): readonly DeviceId[] =>
	heldSpans(run, 'address', address).at(-1)?.nodes ?? [];
