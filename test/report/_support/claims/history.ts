/** Reads from the raw events of a run what its fault did. It shares no code with the product's readers. */
import type {HistoryEvent} from '../../../../src/engines/interface/history.types.ts';
import type {Network} from '../../../../src/model/network/network.types.ts';
import type {Guest} from '../../../../src/model/network/workload.types.ts';

export type Events = readonly HistoryEvent[];

/** Splits a history at the first step and at the repair. */
export function splitHistory(events: Events) {
	const [begin, end] = events.filter(event => event.kind === 'phase' && event.phase === 'faults');
	const [from, to] = [begin, end].map(edge => (edge ? events.indexOf(edge) : events.length));
	return {
		untilRepair: events.slice(0, to),
		during: events.slice(from, to),
		after: events.slice(to),
		repairMs: end?.atMs ?? NaN,
	};
}

export const findResets = (events: Events): readonly string[] => [
	...new Set(
		events.flatMap(event => (event.kind === 'fence' && event.state === 'reset' ? event.node : [])),
	),
];

/** Where a guest runs after these events, if they say so. */
export function findHost(events: Events, guest: string): string | undefined {
	const start = events.findLast(
		event => event.kind === 'holder' && event.of === `service:${guest}` && event.held,
	);
	if (start?.kind !== 'holder') {
		return undefined;
	}
	const hasEnded = events
		.slice(events.indexOf(start) + 1)
		.some(event =>
			event.kind === 'holder'
				? event.of === start.of && event.node === start.node
				: event.kind === 'device' && event.device === start.node && event.state === 'killed',
		);
	return hasEnded ? undefined : start.node;
}

export type GuestFate = {
	readonly guest: Guest;
	/** The state at the repair. `stopped` includes a guest that still waits for its disk, and `cut-off` one that no cable joins to its users. */
	readonly state: 'stopped' | 'cut-off' | 'restarted' | 'running';
	/** The time from the fault to its last start, or else its longest wait for its disk. */
	readonly outageMs: number;
	readonly hasRestarted: boolean;
	readonly hasMoved: boolean;
};

export type Aftermath = {
	/** Whether some node has quorum at the repair. */
	readonly hasQuorum: boolean;
	readonly resetNodes: readonly string[];
	readonly guests: readonly GuestFate[];
};

export function readAftermath(network: Network, events: Events): Aftermath {
	const {untilRepair, during} = splitHistory(events);
	const lastStates = new Map<string, boolean>();
	for (const event of untilRepair) {
		if (event.kind === 'probe' && event.result.kind === 'quorum') {
			event.result.nodes.forEach(({node, quorate}) => lastStates.set(node, quorate));
		} else if (event.kind === 'quorum') {
			lastStates.set(event.node, event.quorate && event.isStuck !== true);
		} else if (event.kind === 'device' && event.state !== 'running') {
			lastStates.delete(event.device);
		}
	}
	const areJoined = joinByCables(network, during);
	return {
		hasQuorum: [...lastStates.values()].includes(true),
		resetNodes: findResets(during),
		guests: network.workload.services.map(guest => readFate(guest, events, areJoined)),
	};
}

type AreJoined = (a: string, b: string) => boolean;

function readFate(guest: Guest, events: Events, areJoined: AreJoined): GuestFate {
	const {untilRepair, during} = splitHistory(events);
	const isStart = (event: HistoryEvent): boolean =>
		event.kind === 'holder' && event.of === `service:${guest.name}` && event.held;
	const isHomeLost = during.some(
		event => event.kind === 'device' && event.device === guest.server && event.state === 'killed',
	);
	// Histories say nothing of a guest that no manager knows.
	const unmanagedHost = isHomeLost ? undefined : guest.server;
	const host = untilRepair.some(isStart) ? findHost(untilRepair, guest.name) : unmanagedHost;
	const waitMs = host === undefined ? Infinity : longestDiskWaitMs(during, host, guest.storage);
	if (host === undefined || waitMs === Infinity) {
		return {guest, state: 'stopped', outageMs: Infinity, hasRestarted: false, hasMoved: false};
	}
	const start = during.findLast(isStart);
	const running = {guest, hasRestarted: start !== undefined, hasMoved: host !== guest.server};
	if (isCutOff(guest, host, areJoined)) {
		return {...running, state: 'cut-off', outageMs: Infinity};
	}
	const faultMs = during.find(({kind}) => kind === 'fault')?.atMs ?? NaN;
	return start === undefined
		? {...running, state: 'running', outageMs: waitMs}
		: {...running, state: 'restarted', outageMs: start.atMs - faultMs};
}

function isCutOff({users}: Guest, host: string, areJoined: AreJoined): boolean {
	const places = users?.at ?? [];
	return places.length > 0 && !places.some(place => areJoined(host, place));
}

/** The longest time for which a node cannot write to a store. It is infinite if that lasts. */
function longestDiskWaitMs(events: Events, node: string, store: string): number {
	let longestMs = 0;
	let sinceMs: number | null = null;
	for (const event of events) {
		if (event.kind === 'storage' && event.node === node && event.store === store) {
			longestMs = Math.max(longestMs, event.atMs - (sinceMs ?? event.atMs));
			sinceMs = event.state === 'available' ? null : (sinceMs ?? event.atMs);
		}
	}
	return sinceMs === null ? longestMs : Infinity;
}

/** Joins devices by the cables that the fault leaves. It ignores VLANs and routes, so it can only show that no path exists. */
function joinByCables({cables, devices}: Network, events: Events): AreJoined {
	const effects = events.flatMap(event => (event.kind === 'fault' ? event.effects : []));
	const lost = new Set<string>(
		effects.flatMap(effect => {
			if (effect.kind === 'cut') {
				return `cable:${effect.cable}`;
			}
			return effect.kind === 'device' ? effect.device : [];
		}),
	);
	const groups = new Map<string, string>(devices.map(({id}) => [id, id]));
	const findGroup = (id: string): string => {
		const parent = groups.get(id) ?? id;
		return parent === id ? id : findGroup(parent);
	};
	for (const {id, a, b} of cables) {
		if (![`cable:${id}`, a.device, b.device].some(part => lost.has(part))) {
			groups.set(findGroup(a.device), findGroup(b.device));
		}
	}
	return (a, b) => findGroup(a) === findGroup(b);
}
