/** Reads from a history which nodes held each guest, lease and address over time. */
import type {DeviceId} from '../../core/ids.ts';
import {memoize} from '../../core/memoize.ts';
import type {Network} from '../../model/network/network.types.ts';
import {movedGuests} from '../../model/network/queries/moved-guests.ts';
import type {ScenarioRun} from './run.types.ts';
import {inTimeOrder, type Span} from './timeline.ts';
import {followWorkload, holderKey, type WorkloadState} from './workload-state.ts';
import {getOrCreate} from '../../core/get-or-create.ts';

type History = Pick<ScenarioRun, 'events'>;

/** The prefix of `of` in a `holder` event. */
type HeldKind = 'service' | 'lease' | 'address';

/** A span with its holders, which may be none. A frozen machine holds nothing. */
export type Held = Span & {readonly nodes: readonly DeviceId[]};

export type GuestTimeline = {readonly guest: string; readonly spans: readonly Held[]};

export function tellsHolders({events}: History, kind: HeldKind): boolean {
	return events.some(event => event.kind === 'holder' && event.of.startsWith(`${kind}:`));
}

/** Whether the history records where guests run. */
export const recordsGuests = (run: History): boolean => tellsHolders(run, 'service');

/** Returns the timelines of the HA guests in the design's order, or none if the history does not record them. */
export function guestTimelines(network: Network, run: History): readonly GuestTimeline[] {
	return (recordsGuests(run) ? movedGuests(network) : []).map(({name}) => ({
		guest: name,
		spans: heldSpans(run, 'service', name),
	}));
}

/** Returns the holders as consecutive spans that cover the whole run. */
export function heldSpans({events}: History, kind: HeldKind, name: string): readonly Held[] {
	return spansByResource(events)(holderKey(kind, name));
}

type Draft = {nodes: readonly DeviceId[]; sinceMs: number; readonly spans: Held[]};

const spansByResource = memoize((history: ScenarioRun['events']) => {
	const events = inTimeOrder(history);
	const drafts = new Map<string, Draft>();
	const draftOf = (of: string): Draft =>
		getOrCreate(drafts, of, () => ({nodes: [], sinceMs: events[0]?.atMs ?? 0, spans: []}));
	const workload = followWorkload();
	const {holders} = workload.read([]);
	const downDevices = new Set<DeviceId>();
	for (const event of events.filter(
		candidate => candidate.kind === 'device' || candidate.kind === 'holder',
	)) {
		if (event.kind === 'device') {
			downDevices[event.state === 'running' ? 'delete' : 'add'](event.device);
		}
		const changed = event.kind === 'holder' ? [event.of] : heldBy(holders, event.device);
		workload.see(event);
		for (const of of changed) {
			const holding = [...(holders.get(of) ?? [])].filter(node => !downDevices.has(node));
			move(draftOf(of), holding.sort(), event.atMs);
		}
	}
	return (of: string): readonly Held[] => {
		const draft = draftOf(of);
		close(draft, events.at(-1)?.atMs ?? 0);
		return draft.spans;
	};
});

function heldBy(holders: WorkloadState['holders'], device: DeviceId): readonly string[] {
	const held: string[] = [];
	holders.forEach((nodes, of) => {
		if (nodes.has(device)) {
			held.push(of);
		}
	});
	return held;
}

function move(draft: Draft, nodes: readonly DeviceId[], atMs: number): void {
	if (
		nodes.length !== draft.nodes.length ||
		nodes.some((node, index) => node !== draft.nodes[index])
	) {
		close(draft, atMs);
		draft.nodes = nodes;
	}
}

/** Ends the current span. One without length, as between the two events of a live migration, is dropped. */
function close(draft: Draft, atMs: number): void {
	if (atMs > draft.sinceMs) {
		draft.spans.push({fromMs: draft.sinceMs, toMs: atMs, nodes: draft.nodes});
	}
	draft.sinceMs = atMs;
}
