/** Waits until a cluster has settled after a change. */
import type {Condition, Engine} from '../interface/engine.types.ts';
import type {HistoryEvent} from '../interface/history.types.ts';
import {MESSAGE_INTERVAL_MS} from '../interface/ring-traffic.ts';
import {formingSinceMs} from '../interface/stuck-nodes.ts';
import {blocksMulticast} from '../readings/faults/harmless-faults.ts';
import {stuckUntilMs} from '../readings/retransmits.ts';
import type {Agenda} from './agenda.ts';
import type {MeshWatch} from './mesh-rest.ts';
import type {MigrationWaits} from './migration-waits.ts';
import {failoverMsOf, GUESTS_MS, type Quietness} from './patience.ts';
import {isFaultStart} from '../interface/events.ts';
import {groupBy} from '../../core/group-by.ts';
import {hasKind, ofKind} from '../../core/of-kind.ts';

type Quiet = {
	readonly engine: Engine;
	readonly agenda: Agenda;
	readonly guestsAtRest: Condition;
	readonly meshes: MeshWatch;
	readonly migrations: MigrationWaits;
	/** When the last timer that a fault has started runs out, or did. */
	readonly timersEndMs: () => number;
	/** Whether nodes are reset over and over, so that a longer wait shows nothing new. */
	readonly isLooping: () => boolean;
	/** Whether corosync sends its messages by multicast. */
	readonly usesMulticast: boolean;
	/** Whether a live test has seen enough, so that the wait ends as at its limit. */
	readonly hasSeenEnough?: (() => boolean) | undefined;
	/** Waits for blocked writes, and tells whether any went on. */
	readonly awaitWrites: (untilMs: number) => Promise<boolean>;
};

/** The settings of a wait. Without `endsIfFlapping`, it lasts to its limit even if the cluster will clearly not settle. */
export type QuietWait = Quietness & {
	readonly endsIfFlapping?: boolean;
	/** Whether it also waits for blocked writes. By default it does so together with `endsIfFlapping`. */
	readonly awaitsWrites?: boolean;
	/**
	 * Whether the limit only starts once the timers have run out and a stuck ring has stopped retransmitting. By default it
	 * does so together with `endsIfFlapping`.
	 */
	readonly outlastsRetransmits?: boolean;
	/** Whether the timers that a fault has started, and the HA manager's rounds, are left out. */
	readonly ignoresTimers?: boolean;
	/** The time at which the wait ends in any case. */
	readonly untilMs?: number;
};

export async function untilSettled(
	watched: Quiet,
	wait: QuietWait,
	limitMs: number,
): Promise<'met' | 'limit'> {
	const quiet = wait.ignoresTimers === true ? {...watched, timersEndMs: () => 0} : watched;
	const settle = () => untilUnstuck(quiet, wait, limitMs);
	const outcome = await (outlastsTimers(wait) && limitMs > 0
		? quiet.migrations.outlast(settle, wait.untilMs)
		: settle());
	const goesOn =
		(wait.awaitsWrites ?? wait.endsIfFlapping) === true &&
		(await quiet.awaitWrites(wait.untilMs ?? Infinity));
	return goesOn ? untilQuiet(quiet, wait, cutLimitMs(quiet, wait, limitMs)) : outcome;
}

const cutLimitMs = ({engine}: Quiet, {untilMs = Infinity}: QuietWait, limitMs: number): number =>
	Math.min(limitMs, untilMs - engine.nowMs());

/** The longest wait for a stuck ring to fall apart or recover. With corosync 3 and its default timers, that takes minutes. */
const STUCK_MS_MAX = 15 * 60_000;

const outlastsTimers = (wait: QuietWait): boolean =>
	(wait.outlastsRetransmits ?? wait.endsIfFlapping) === true;

async function untilUnstuck(
	quiet: Quiet,
	wait: QuietWait,
	limitMs: number,
): Promise<'met' | 'limit'> {
	const {history, nowMs} = quiet.engine;
	const outlasts = outlastsTimers(wait) && limitMs > 0;
	const untilMs = Math.min(nowMs() + STUCK_MS_MAX, wait.untilMs ?? Infinity);
	const isOver = (): boolean =>
		nowMs() >= untilMs || quiet.isLooping() || quiet.hasSeenEnough?.() === true;
	for (;;) {
		const [begin, beginMs] = [history().length, nowMs()];
		const timersMs = outlasts ? Math.max(0, quiet.timersEndMs() - beginMs) : 0;
		const outcome = await untilQuiet(quiet, wait, cutLimitMs(quiet, wait, timersMs + limitMs));
		const events = history().slice(begin);
		if (outcome === 'met' || !outlasts || isOver()) {
			return outcome;
		}
		// A timer has started meanwhile, as when a node that was reset has booted.
		if (quiet.timersEndMs() > beginMs + timersMs && !isFlapping(quiet.engine, 0)) {
			continue;
		}
		if (stuckUntilMs(events) === null) {
			return outcome;
		}
		if (hasKind(events, 'membership')) {
			return untilQuiet(quiet, wait, cutLimitMs(quiet, wait, limitMs));
		}
	}
}

async function untilQuiet(
	quiet: Quiet,
	wait: QuietWait,
	limitMs: number,
): Promise<'met' | 'limit'> {
	const {quietMs, quietMsOnceNoticed} = wait;
	const {engine, agenda, meshes, timersEndMs} = quiet;
	const timersRest: Condition = {
		title: 'the timers that the fault has started',
		holds: (_history, nowMs) => timersEndMs() <= nowMs,
	};
	const meshesRest: Condition = {
		title: 'every mesh has noticed who is gone',
		holds: meshes.isAtRest,
	};
	const deadlineMs = engine.nowMs() + limitMs;
	const flapsFromMs = engine.nowMs() + flappingAfterMs(wait);
	for (;;) {
		const nowMs = engine.nowMs();
		const changedMs = Math.max(lastChangeMs(quiet), formingMs(engine, quietMsOnceNoticed));
		const timersMs = timersEndMs();
		const noticedMs = Math.max(changedMs, timersMs) + quietMsOnceNoticed;
		const isNoticed =
			noticedMs <= nowMs && (changedMs + quietMs <= nowMs || meshes.isAtRest(engine.history()));
		// A guest that has not moved by this time is no longer waited for.
		const guestsMs = Math.max(changedMs, timersMs) + failoverMsOf(wait);
		const guests = isNoticed ? guestsWait(quiet, wait, guestsMs) : null;
		if (guests?.isOver === true) {
			return 'met';
		}
		if (nowMs >= deadlineMs || isPointless(quiet, flapsFromMs)) {
			return 'limit';
		}
		const lookMs = nowMs + longestNapMs(quiet);
		// The time is rounded up, because a wait below the clock's resolution would never advance it.
		const untilMs = (ms: number): number => Math.ceil(Math.min(ms, deadlineMs, lookMs) - nowMs);
		if (timersMs > nowMs) {
			await agenda.waitFor(timersRest, untilMs(timersMs));
		} else if (guests !== null) {
			await agenda.waitFor(guests.condition, untilMs(guests.endMs));
		} else if (noticedMs <= nowMs) {
			await agenda.waitFor(meshesRest, untilMs(changedMs + quietMs));
		} else {
			await agenda.pass(untilMs(noticedMs));
		}
	}
}

const isPointless = (quiet: Quiet, flapsFromMs: number): boolean =>
	willNotSettle(quiet, flapsFromMs) || quiet.hasSeenEnough?.() === true;

/** No event says that a test has seen enough, so that is asked this often. */
const ENOUGH_RECHECK_MS = 2000;

const longestNapMs = ({hasSeenEnough}: Quiet): number =>
	hasSeenEnough === undefined ? Infinity : ENOUGH_RECHECK_MS;

/** How often an HA manager that is at work is asked again. */
const HA_RECHECK_MS = 1000;

/** What is left to wait for among the guests. A migration takes as long as it takes. */
function guestsWait({engine, guestsAtRest, migrations}: Quiet, wait: QuietWait, endMs: number) {
	const [history, nowMs] = [engine.history(), engine.nowMs()];
	if (!migrations.areDone.holds(history, nowMs)) {
		return {condition: migrations.areDone, endMs: Infinity, isOver: false};
	}
	if (endMs <= nowMs || !guestsAtRest.holds(history, nowMs)) {
		return {condition: guestsAtRest, endMs, isOver: endMs <= nowMs};
	}
	const holds = (): boolean => wait.ignoresTimers === true || engine.isHaAtWork?.() !== true;
	return {
		condition: {title: 'the HA manager has acted', holds},
		endMs: nowMs + HA_RECHECK_MS,
		isOver: holds(),
	};
}

const flappingAfterMs = ({endsIfFlapping, quietMs}: QuietWait): number =>
	endsIfFlapping === true ? quietMs + GUESTS_MS : Infinity;

const willNotSettle = ({engine, isLooping}: Quiet, flapsFromMs: number): boolean =>
	Number.isFinite(flapsFromMs) &&
	(isLooping() || (!hasJustMoved(engine) && isFlapping(engine, flapsFromMs)));

/** Whether a guest has started at this very moment. A repair now would get the credit for that. */
function hasJustMoved({history, nowMs}: Engine): boolean {
	const last = history().at(-1);
	return last?.kind === 'holder' && nowMs() - last.atMs < 1;
}

/** The number of memberships above which a node is flapping. One failure with its resets and reboots causes only a handful. */
const MEMBERSHIPS_MAX = 12;

/** Whether the cluster has kept re-forming for as long as a whole failover takes. */
export function isFlapping({history, nowMs}: Engine, fromMs: number): boolean {
	if (nowMs() < fromMs) {
		return false;
	}
	const sinceMs = nowMs() - GUESTS_MS;
	const recent = history().slice(history().findLastIndex(({atMs}) => atMs < sinceMs) + 1);
	return [...groupBy(ofKind(recent, 'membership'), ({node}) => node).values()].some(
		({length}) => length > MEMBERSHIPS_MAX,
	);
}

const CHANGE_KINDS: readonly HistoryEvent['kind'][] = [
	'fault',
	'device',
	'daemon',
	'membership',
	'quorum',
	'token-lost',
	'storage',
	'holder',
	'fence',
	'config',
];

/** Returns the time of the last change that the cluster may still be reacting to. */
function lastChangeMs({engine, agenda, meshes, usesMulticast}: Quiet): number {
	const history = engine.history();
	const index = history.findLastIndex(
		event => CHANGE_KINDS.includes(event.kind) || meshes.isNews(event),
	);
	const block = usesMulticast ? history.findLast(startsMulticastBlock) : undefined;
	return Math.max(
		history[index]?.atMs ?? 0,
		agenda.enactedAtMs(),
		stuckUntilMs(history.slice(index + 1)) ?? 0,
		// The token still goes round, so the ring notices nothing until it has a message to deliver.
		block === undefined ? 0 : block.atMs + MESSAGE_INTERVAL_MS,
	);
}

/**
 * Returns when a second quiet time began for a node that lost its token and has formed no membership, or 0 if there is none. Such a
 * node logs nothing, and is recorded as stuck within that time.
 */
function formingMs({history, nowMs}: Engine, quietMs: number): number {
	const lostMs = formingSinceMs(history(), nowMs() - 2 * quietMs);
	return lostMs !== null && lostMs + quietMs <= nowMs() ? lostMs + quietMs : 0;
}

const startsMulticastBlock = (event: HistoryEvent): boolean =>
	isFaultStart(event) && event.effects.some(blocksMulticast);
