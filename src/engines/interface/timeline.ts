/**
 * Turns a history into spans of time: what was broken when, and what each node believed meanwhile. The drawings, the
 * tables and the replay all read this, never the raw events.
 */
import type {DeviceId} from '../../core/ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import {type Belief, DOWN, applyToBelief, sameBelief, beliefSubjectOf} from './beliefs.ts';
import type {Effect} from './effect.types.ts';
import type {HistoryEvent, RunPhase} from './history.types.ts';
import type {ScenarioRun} from './run.types.ts';
import {memoize} from '../../core/memoize.ts';
import {isSettling} from './events.ts';
import {devicesOfEnds} from '../../model/workload/storage/kind.ts';

export type Span = {readonly fromMs: number; readonly toMs: number};

export type NodeTimeline = {
	readonly node: DeviceId;
	readonly nodeid: number;
	/** The node's beliefs, as consecutive spans that cover the whole run. */
	readonly spans: readonly (Span & Belief)[];
};

export type FaultSpan = Span & {
	readonly id: string;
	/** The fault's kind, such as `node-kill`. */
	readonly fault: string;
	readonly title: string;
	readonly effects: readonly Effect[];
	readonly healed: boolean;
};

export type RunTimeline = Span & {
	readonly phases: readonly (Span & {readonly phase: string})[];
	/** The span from the first step to the last, or `null` if the run never reached them. */
	readonly steps: Span | null;
	/** The time at which the remaining faults were repaired, or the run's end if it never got that far. */
	readonly repairMs: number;
	/** The faults in the order in which they started. */
	readonly faults: readonly FaultSpan[];
	/** Cluster members in nodeid order. */
	readonly nodes: readonly NodeTimeline[];
};

type Events = readonly HistoryEvent[];

/** A cache of timelines, because every check asks for the same few. */
const timelinesOf = memoize((network: Network) =>
	memoize((events: Events) => foldRun(network, inTimeOrder(events))),
);

/** Returns the timeline of a finished run. An empty history gives one of no length. */
export function runTimeline(network: Network, {events}: Pick<ScenarioRun, 'events'>): RunTimeline {
	return timelinesOf(network)(events);
}

function foldRun(network: Network, events: Events): RunTimeline {
	const fromMs = events.at(0)?.atMs ?? 0;
	const toMs = events.at(-1)?.atMs ?? fromMs;
	const members = network.cluster?.members ?? [];
	const eventsByNode = eventsBySubject(events, devicesOfEnds(members));
	const phases = phaseSpans(events, toMs);
	const steps = phases.find(({phase}) => phase === 'faults') ?? null;
	return {
		fromMs,
		toMs,
		phases,
		steps,
		repairMs: steps?.toMs ?? toMs,
		faults: faultSpans(events, toMs),
		nodes: members.map(({device, nodeid}) => ({
			node: device,
			nodeid,
			spans: beliefSpans(eventsByNode.get(device) ?? [], device, {fromMs, toMs}),
		})),
	};
}

/** Groups the events by the node whose belief they may change. */
function eventsBySubject(
	events: Events,
	nodes: readonly DeviceId[],
): ReadonlyMap<DeviceId, Events> {
	const lists = new Map(nodes.map(node => [node, new Array<HistoryEvent>()]));
	for (const event of events) {
		const about = beliefSubjectOf(event);
		if (about === 'everybody') {
			lists.forEach(list => list.push(event));
		} else if (about !== null) {
			lists.get(about)?.push(event);
		}
	}
	return lists;
}

/** Sorts events by time. They can be out of order, because a daemon's log may be read late. */
export function inTimeOrder<Event extends HistoryEvent>(
	events: readonly Event[],
): readonly Event[] {
	return events.toSorted((a, b) => a.atMs - b.atMs || a.seq - b.seq);
}

/** Splits events at a phase's begin and end. It goes by their order, because simulated events can share a timestamp. */
export function aroundPhase(events: Events, phase: RunPhase) {
	const indexOf = (state: string): number => {
		const index = events.findIndex(
			event => event.kind === 'phase' && event.phase === phase && event.state === state,
		);
		return index === -1 ? events.length : index;
	};
	const [begin, end] = [indexOf('begin'), indexOf('end')];
	return {
		before: events.slice(0, begin),
		during: events.slice(begin, end),
		upToEnd: events.slice(0, end),
		hasEnded: end < events.length,
	};
}

function phaseSpans(events: readonly HistoryEvent[], endMs: number): RunTimeline['phases'] {
	const spans: (Span & {phase: string})[] = [];
	for (const event of events) {
		if (event.kind === 'phase' && event.state === 'begin') {
			const end = events.find(
				later =>
					later.seq > event.seq &&
					later.kind === 'phase' &&
					later.phase === event.phase &&
					later.state === 'end',
			);
			spans.push({phase: event.phase, fromMs: event.atMs, toMs: end?.atMs ?? endMs});
		}
	}
	return spans;
}

function faultSpans(events: readonly HistoryEvent[], endMs: number): readonly FaultSpan[] {
	const open = new Map<string, FaultSpan>();
	for (const event of events) {
		if (event.kind !== 'fault') {
			continue;
		}
		const begun = open.get(event.id);
		if (event.action === 'start') {
			open.set(event.id, {
				id: event.id,
				fault: event.fault,
				title: event.title,
				effects: event.effects,
				fromMs: event.atMs,
				toMs: endMs,
				healed: false,
			});
		} else if (begun !== undefined) {
			open.set(event.id, {...begun, toMs: event.atMs, healed: true});
		}
	}
	return [...open.values()];
}

function beliefSpans(
	events: readonly HistoryEvent[],
	node: DeviceId,
	{fromMs, toMs}: Span,
): readonly (Span & Belief)[] {
	const spans: (Span & Belief)[] = [];
	let belief = beliefAtBegin(events, node);
	let sinceMs = fromMs;
	for (const event of events) {
		const next = applyToBelief(belief, event, node);
		if (!sameBelief(next, belief)) {
			if (event.atMs > sinceMs) {
				spans.push({fromMs: sinceMs, toMs: event.atMs, ...belief});
			}
			belief = next;
			sinceMs = event.atMs;
		}
	}
	return toMs > sinceMs || spans.length === 0
		? [...spans, {fromMs: sinceMs, toMs, ...belief}]
		: spans;
}

/** Returns a node's belief at the start of a scenario, from the opening quorum probe. The lab may have run earlier scenarios. */
function beliefAtBegin(events: readonly HistoryEvent[], node: DeviceId): Belief {
	for (const event of events) {
		if (event.kind === 'probe' && event.result.kind === 'quorum') {
			return applyToBelief(DOWN, event, node);
		}
		if (applyToBelief(DOWN, event, node) !== DOWN) {
			return DOWN;
		}
	}
	return DOWN;
}

/** The newest start or end of a fault in the scenario that runs at the end of these events. */
export function lastFaultEvent(events: Events): (HistoryEvent & {kind: 'fault'}) | undefined {
	const last = events.findLast(({kind}) => kind === 'fault' || kind === 'scenario');
	return last?.kind === 'fault' ? last : undefined;
}

/** Whether the scenario itself waited for the cluster to settle in this span. It then waits for whatever real servers need, and not for a time. */
export const hasWaitedToSettle = (events: readonly HistoryEvent[], {fromMs, toMs}: Span): boolean =>
	events.some(event => isSettling(event) && fromMs <= event.atMs && event.atMs <= toMs);
