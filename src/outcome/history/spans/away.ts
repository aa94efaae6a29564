/** Finds when each guest and store was unavailable in a run. The reader makes disruptions of that. */
import {difference, uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import {keyJoiner} from '../../../core/key-joiner.ts';
import {memoizePair} from '../../../core/memoize.ts';
import type {HistoryEvent} from '../../../engines/interface/history.types.ts';
import {migrationKey} from '../../../engines/interface/migrations.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {
	type Held,
	heldSpans,
	guestTimelines,
	tellsHolders,
} from '../../../engines/interface/guest-spans.ts';
import {clip, lengthOf, mergeSpans, overlapsSpan} from '../../../engines/interface/spans.ts';
import {inTimeOrder, type Span} from '../../../engines/interface/timeline.ts';
import {sharedStoresOf} from '../../../engines/interface/workload-state.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {leasedDisk} from '../../../model/network/queries/leases.ts';
import {movedGuests} from '../../../model/network/queries/moved-guests.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {needsQuorumToStart} from '../../../model/workload/guest-machines.ts';
import {staysByHand, withoutPlannedStops} from './planned-outages.ts';
import {bootsOf, withStops} from './restarts.ts';
import {wouldServe} from './unused-stores.ts';
import {
	followSituation,
	mayChangeStores,
	type RunSituation,
} from '../../../engines/readings/situation.ts';
import {listDeviceSpans} from '../../../engines/interface/device-spans.ts';
import {ofKind} from '../../../core/of-kind.ts';
import {getOrCreate} from '../../../core/get-or-create.ts';

type Subject = {
	readonly name: string;
	/** The spans in which no server ran the guest, or could use the store. */
	readonly away: readonly Span[];
};

export type GuestInRun = Subject & {
	readonly guest: Guest;
	/** Whether no HA manager moves it, and it runs where its sanlock lease is held. */
	readonly isLeased?: true;
	/** The outages after which the guest started on another node. */
	readonly failovers: readonly Span[];
	/** The outages in which its node was only frozen, so that it went on without a boot. */
	readonly frozen: readonly Span[];
	/** The spans in which the guest ran on a node that could not use its storage. */
	readonly hung: readonly Span[];
};

type Downtime = {
	/** The guests. HA guests are left out if the run had no HA manager. */
	readonly guests: readonly GuestInRun[];
	/** The stores that the engine ran. */
	readonly stores: readonly Subject[];
};

/** Returns the spans in which a guest was down. A guest that starts on blocked storage stays down until the storage answers. */
export function stopsOf({away, hung}: GuestInRun): readonly Span[] {
	const atStart = hung.filter(({fromMs}) => away.some(({toMs}) => Math.abs(toMs - fromMs) < 1));
	return mergeSpans([...away, ...atStart]);
}

export const hasStoppedIn = ({away, frozen}: GuestInRun, span: Span): boolean =>
	overlapsSpan(difference(away, frozen), span);

const isAway = ({nodes}: Held): boolean => nodes.length === 0;

/** The spans with several holders. A span continues when a third holder joins the two, or replaces one. */
export function twiceIn(spans: readonly Held[], harmlessMs: number): readonly Held[] {
	const several = spans.filter(({nodes}) => nodes.length > 1);
	if (several.length === 0) {
		return several;
	}
	return mergeSpans(several)
		.filter(joinedSpan => lengthOf(joinedSpan) > harmlessMs)
		.map(joinedSpan => {
			const parts = several.filter(part => overlapsSpan([part], joinedSpan));
			return {...joinedSpan, nodes: uniq(parts.flatMap(({nodes}) => nodes))};
		});
}

export const downtimeOf = memoizePair((network: Network, run: ScenarioRun): Downtime => {
	const spansOf = conditionSpans(network, run);
	const freezes = listDeviceSpans(run).filter(({state}) => state === 'frozen');
	return {
		guests: guestsOf(network, run, spansOf).map(guest => withFreezes(run, guest, freezes)),
		stores: sharedStoresOf(network).map(({store}) => ({
			name: store,
			away: spansOf(`away ${store}`),
		})),
	};
});

const spaced = keyJoiner(' ');
const blockedKey = keyJoiner(' blocked on ');

/** Gives the spans of a condition that `conditionsIn` names: `off NODE`, `booting NODE`, `away STORE` or `STORE blocked on NODE`. */
type SpansOf = (condition: string) => readonly Span[];

const listMoves = ({events}: ScenarioRun) =>
	ofKind(events, 'holder').filter(({movesTo}) => movesTo !== undefined);

type Unfrozen = Omit<GuestInRun, 'frozen'>;

function withFreezes(
	run: ScenarioRun,
	downtime: Unfrozen,
	freezes: ReturnType<typeof listDeviceSpans>,
): GuestInRun {
	const {name, guest, away, failovers} = downtime;
	const isHost = (device: DeviceId): boolean =>
		device === guest.server ||
		heldSpans(run, 'service', name).some(({nodes}) => nodes.includes(device));
	const frozen = away.filter(
		span =>
			freezes.some(
				({device, fromMs, toMs}) => fromMs === span.fromMs && span.toMs <= toMs && isHost(device),
			) && clip(failovers, span).length === 0,
	);
	return {...downtime, frozen};
}

function guestsOf(network: Network, run: ScenarioRun, spansOf: SpansOf): readonly Unfrozen[] {
	const moved = new Set(movedGuests(network));
	const timelines = new Map(
		guestTimelines(network, run).map(({guest, spans}) => [
			guest,
			withStops(network, spans, bootsOf(network, run, guest)),
		]),
	);
	const hasLeases = tellsHolders(run, 'lease');
	// Without an HA manager, a guest under a lease runs where that is held.
	const leased = new Set(
		hasLeases ? leasedDisk(network.workload)?.guests.map(({name}) => name) : [],
	);
	const byHand = staysByHand(network, run);
	const moves = listMoves(run);
	return network.workload.services.flatMap((guest): Unfrozen | readonly Unfrozen[] => {
		const {name, server, storage} = guest;
		const blockedOn = (node: DeviceId) => spansOf(blockedKey(storage, node));
		const offAt = (node: DeviceId) =>
			needsQuorumToStart(network, guest)
				? mergeSpans([...spansOf(spaced('off', node)), ...spansOf(spaced('booting', node))])
				: spansOf(spaced('off', node));
		const spans = timelines.get(name);
		const stays = byHand.get(name);
		if (leased.has(name) && !moved.has(guest) && stays === undefined) {
			const leases = heldSpans(run, 'lease', name);
			const [away, hung] = [mergeSpans(leases.filter(isAway)), whileHeld(leases, blockedOn)];
			return {name, guest, isLeased: true, away, failovers: [], hung};
		}
		// Without a timeline, the guest is outside HA, or the run had no HA manager.
		if (spans === undefined) {
			const held = (stays ?? [{fromMs: -Infinity, toMs: Infinity, host: server}]).map(stay => ({
				...stay,
				nodes: stay.host === null ? [] : [stay.host],
			}));
			const away = mergeSpans([
				...whileHeld(held, offAt),
				...(stays?.flatMap(({restart}) => restart ?? []) ?? []),
			]);
			const hung = whileHeld(held, blockedOn);
			return moved.has(guest) ? [] : {name, guest, away, failovers: [], hung};
		}
		return {
			name,
			guest,
			away: withoutPlannedStops(spans.filter(isAway), stays ?? []),
			failovers: spans.filter((span, index) => {
				if (!isAway(span)) {
					return false;
				}
				const [before, after] = [spans[index - 1], spans[index + 1]];
				// A migration replicates once more after the shutdown (pve-container, LXC/Migrate.pm), so it is no failover.
				const isMigration = moves.some(
					move =>
						move.node === before?.nodes[0] &&
						move.movesTo === after?.nodes[0] &&
						isMoveDuring(move, name, span),
				);
				const isSameNode = before?.nodes.length === 1 && before.nodes[0] === after?.nodes[0];
				return after !== undefined && !isSameNode && !isMigration;
			}),
			hung: whileHeld(spans, blockedOn),
		};
	});
}

/** Whether a guest moved as it stopped, or later in that outage because its first attempts failed. */
const isMoveDuring = (
	{of, held, atMs}: Extract<HistoryEvent, {kind: 'holder'}>,
	guest: string,
	{fromMs, toMs}: Span,
): boolean =>
	held
		? of === migrationKey(guest) && fromMs < atMs && atMs <= toMs
		: of === `service:${guest}` && atMs === fromMs;

/** Returns the times in which a condition was true of a node that held the guest. */
function whileHeld(
	spans: readonly Held[],
	spansAt: (node: DeviceId) => readonly Span[],
): readonly Span[] {
	return mergeSpans(spans.flatMap(span => span.nodes.flatMap(node => clip(spansAt(node), span))));
}

/**
 * Collects the spans in which each condition held. Guests are left out, so that the cost of an event does not grow
 * with their number.
 */
function conditionSpans(network: Network, {events}: ScenarioRun): SpansOf {
	const situation = followSituation(network);
	const spans = new Map<string, Span[]>();
	const open = new Map<string, {fromMs: number; toMs: number}>();
	let isBooting = false;
	for (const [index, event] of inTimeOrder(events).entries()) {
		if (index > 0 && !mayChangeStores(event) && !(isBooting && mayGiveQuorum(event))) {
			continue;
		}
		const seen = situation.see(event);
		isBooting = seen.awaitingQuorum.size > 0;
		const now = new Set(conditionsIn(network, seen, open));
		for (const [condition, span] of [...open].filter(([key]) => !now.has(key))) {
			span.toMs = event.atMs;
			open.delete(condition);
		}
		for (const condition of [...now].filter(key => !open.has(key))) {
			const span = {fromMs: event.atMs, toMs: Infinity};
			open.set(condition, span);
			getOrCreate(spans, condition, () => []).push(span);
		}
	}
	return condition => spans.get(condition) ?? [];
}

const mayGiveQuorum = ({kind}: HistoryEvent): boolean => kind === 'quorum' || kind === 'probe';

function* conditionsIn(
	network: Network,
	{workload, idle, awaitingQuorum}: RunSituation,
	before: ReadonlyMap<string, unknown>,
): Generator<string> {
	yield* [...awaitingQuorum].map(node => spaced('booting', node));
	yield* [...idle].map(node => spaced('off', node));
	for (const [store, views] of workload.stores) {
		const running = [...views].filter(([node]) => !idle.has(node));
		const blocked = running.filter(([, {state}]) => state !== 'available');
		yield* blocked.map(([node]) => blockedKey(store, node));
		const away = `away ${store}`;
		// A store does not come back because its last user has gone, and it is not lost for that either.
		const isLost =
			running.length === 0
				? before.has(away) || !wouldServe(network, store, idle)
				: blocked.length === running.length;
		if (isLost) {
			yield away;
		}
	}
}
