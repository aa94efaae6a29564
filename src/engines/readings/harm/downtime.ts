/** Finds when each guest and store was unavailable in a run. The limits of a test and the reader of outcomes build on this. */
import {difference, uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import {keyJoiner} from '../../../core/key-joiner.ts';
import {memoizePair} from '../../../core/memoize.ts';
import type {HistoryEvent} from '../../interface/history.types.ts';
import {migrationKey} from '../../interface/migrations.ts';
import type {ScenarioRun} from '../../interface/run.types.ts';
import {type Held, heldSpans, guestTimelines, tellsHolders} from '../../interface/guest-spans.ts';
import {clip, lengthOf, longestMsOf, mergeSpans, overlapsSpan} from '../../interface/spans.ts';
import {inTimeOrder, runTimeline, type Span} from '../../interface/timeline.ts';
import {sharedStoresOf} from '../../interface/workload-state.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {leasedDisk} from '../../../model/network/queries/leases.ts';
import {movedGuests} from '../../../model/network/queries/moved-guests.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {timeMs} from '../../../model/network/times.ts';
import {needsQuorumToStart} from '../../../model/workload/guest-machines.ts';
import {staysByHand, withoutPlannedStops} from './planned-outages.ts';
import {bootsOf, withStops} from './restarts.ts';
import {wouldServe} from './unused-stores.ts';
import {followSituation, mayChangeStores, type RunSituation} from '../situation.ts';
import {HARM_MS} from '../thresholds.ts';
import {listDeviceSpans} from '../../interface/device-spans.ts';
import {ofKind} from '../../../core/of-kind.ts';
import {getOrCreate} from '../../../core/get-or-create.ts';

type Subject = {
	readonly name: string;
	/** The spans in which no server ran the guest, or could use the store. */
	readonly away: readonly Span[];
};

export type GuestInRun = Subject & {
	readonly guest: Guest;
	/** The spans in which several servers ran it. */
	readonly twice: readonly Held[];
	/** Whether the HA manager moves the guest, and the history records its node. */
	readonly isManaged: boolean;
	/** Whether it runs where its sanlock lease is held instead. */
	readonly isLeased?: true;
	/** The outages after which the guest started on another node. */
	readonly failovers: readonly Span[];
	/** The outages in which its node was only frozen, so that it went on without a boot. */
	readonly frozen: readonly Span[];
	/** The spans in which the guest ran on a node that could not use its storage. */
	readonly hung: readonly Span[];
};

type StoreInRun = Subject & {
	/** The servers that lost it: the spans in which each ran without it, and those in which it was off or frozen. */
	readonly clients: readonly {
		readonly node: DeviceId;
		readonly blocked: readonly Span[];
		readonly idle: readonly Span[];
	}[];
};

type Downtime = {
	/** The guests. HA guests are left out if the run had no HA manager. */
	readonly guests: readonly GuestInRun[];
	/** The stores that the engine ran. */
	readonly stores: readonly StoreInRun[];
};

/** Returns the spans in which a guest was down. A guest that starts on blocked storage stays down until the storage answers. */
export function stopsOf({away, hung}: GuestInRun): readonly Span[] {
	const atStart = hung.filter(({fromMs}) => away.some(({toMs}) => Math.abs(toMs - fromMs) < 1));
	return mergeSpans([...away, ...atStart]);
}

type AwayAndHung = Pick<GuestInRun, 'away' | 'hung'>;

/** Returns a guest's outages with the hangs next to them. A hang that ends in a reset and the downtime after it are one outage. */
export const outagesWithHangs = ({away, hung}: AwayAndHung): readonly Span[] =>
	mergeSpans([...away, ...hung]).filter(span => overlapsSpan(away, span));

/**
 * The one meaning of "down" for a guest: it is stopped, with the hangs next to that, or it hangs until a fault ends. A hang that ends
 * by itself is a stall, and so is one that the guest sits out because its fault was short.
 */
export function downSpans(network: Network, run: ScenarioRun, guest: AwayAndHung): readonly Span[] {
	const {faults, repairMs} = runTimeline(network, run);
	const needsRepair = ({fromMs, toMs}: Span): boolean =>
		(run.endedEarly !== true && fromMs < repairMs && repairMs <= toMs) ||
		faults.some(fault => fromMs + HARM_MS.diskTimeout < fault.toMs && fault.toMs <= toMs);
	const away = guest.away.filter(span => lengthOf(span) >= HARM_MS.outage);
	return mergeSpans([...outagesWithHangs({...guest, away}), ...guest.hung.filter(needsRepair)]);
}

export const hasStoppedIn = ({away, frozen}: GuestInRun, span: Span): boolean =>
	overlapsSpan(difference(away, frozen), span);

/** The stated boot time that comes on top of an outage, unless the guest only hung. */
export const bootAfterMs = (network: Network, guest: GuestInRun, outage: Span): number =>
	hasStoppedIn(guest, outage) ? timeMs(network, 'guest-boot') : 0;

/** Returns the longest of these outages within a window, and whether one lasts to its end. */
export function outageWithin(spans: readonly Span[], within: Span) {
	const inside = clip(spans, within);
	return {longestMs: longestMsOf(inside), isOpen: inside.some(({toMs}) => toMs === within.toMs)};
}

/** The spans in which a guest ran twice, according to the HA manager or to the holders of its lease. */
export function ranTwice(run: ScenarioRun, by: 'service' | 'lease', name: string): readonly Held[] {
	return twiceIn(heldSpans(run, by, name), HARM_MS.guestTwice);
}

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
			clients: network.devices
				.map(({id: node}) => ({
					node,
					blocked: spansOf(blockedKey(store, node)),
					idle: spansOf(spaced('off', node)),
				}))
				.filter(({blocked}) => blocked.length > 0),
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
		const twice = [
			...ranTwice(run, 'service', name),
			...(hasLeases ? ranTwice(run, 'lease', name) : []),
		];
		if (leased.has(name) && !moved.has(guest) && stays === undefined) {
			const leases = heldSpans(run, 'lease', name);
			const [away, hung] = [mergeSpans(leases.filter(isAway)), whileHeld(leases, blockedOn)];
			return {name, guest, isManaged: false, isLeased: true, away, failovers: [], twice, hung};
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
			return moved.has(guest)
				? []
				: {name, guest, isManaged: false, away, failovers: [], twice, hung};
		}
		return {
			name,
			guest,
			isManaged: true,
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
			twice,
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
