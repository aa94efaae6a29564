/** When an active fault is due to end or to pause, and how an expectation keeps it beyond that time. */
import type {Engine} from '../interface/engine.types.ts';
import type {PlannedFault} from './plan.types.ts';

export type Active = {
	readonly fault: PlannedFault;
	healAtMs: number;
	/** The id under which the effects are in force, or `null` in the pause of a rhythm. */
	appliedAs: string | null;
	/** When a fault with a rhythm next comes or goes. */
	turnAtMs: number;
	/** How often the effects have been applied. The history has each time as a fault of its own. */
	count: number;
	/** When the effects last came into force. */
	sinceMs?: number;
	/** The effects stay in force until this time, even if the fault is due to end or to pause. */
	keptUntilMs?: number;
	/** Set for the boot after a fault. It keeps a device down, but the history does not have it as a fault. */
	readonly isBoot?: true;
};

export type Keeping = {
	/** Returns when the first of these faults is due to end or to pause. */
	readonly lastMomentMs: (ids: readonly string[]) => number;
	/** Whether that moment only begins a pause, after which the fault is in force again for its whole time. */
	readonly comesAgain: (ids: readonly string[]) => boolean;
	/** Keeps these faults in force beyond their time, in place of any that were kept before. */
	readonly keep: (ids: readonly string[]) => void;
	/** Makes a fault due to end now, and keeps it. */
	readonly keepOverdue: (id: string) => void;
	/** The ids of the faults that are being kept beyond their time. */
	readonly overdue: () => readonly string[];
	/** Ends what was kept beyond its time. */
	readonly release: () => Promise<void>;
	/** Lets the kept faults end after this time, unless they are kept again by then. */
	readonly releaseAfter: (durationMs: number) => void;
};

export function dueAtMs(entry: Active | undefined): number {
	if (entry === undefined) {
		return Infinity;
	}
	const keptUntilMs = entry.appliedAs === null ? 0 : (entry.keptUntilMs ?? 0);
	return Math.max(Math.min(entry.healAtMs, entry.turnAtMs), keptUntilMs);
}

/** Creates the functions that keep faults in force. An expectation is judged just before its faults end, so their end has to wait for it. */
export function createKeeping(
	active: ReadonlyMap<string, Active>,
	{nowMs}: Engine,
	passUntil: (untilMs: number) => Promise<void>,
): Keeping {
	const entriesOf = (ids: readonly string[]) => ids.flatMap(id => active.get(id) ?? []);
	const lastMomentMs = (ids: readonly string[]) => Math.min(...entriesOf(ids).map(lastMomentOf));
	const kept = () => [...active.values()].filter(({keptUntilMs = 0}) => keptUntilMs > 0);
	const keep = (ids: readonly string[]): void =>
		active.forEach((entry, id) => (entry.keptUntilMs = ids.includes(id) ? Infinity : 0));
	return {
		lastMomentMs,
		comesAgain: ids =>
			Number.isFinite(lastMomentMs(ids)) &&
			entriesOf(ids)
				.filter(entry => lastMomentOf(entry) === lastMomentMs(ids))
				.every(hasAnotherTurn),
		keep,
		keepOverdue: id => {
			keep([id]);
			kept().forEach(entry => (entry.healAtMs = nowMs()));
		},
		overdue: () => kept().flatMap(entry => (lastMomentOf(entry) <= nowMs() ? entry.fault.id : [])),
		release: async () => {
			if (kept().length > 0) {
				keep([]);
				await passUntil(nowMs());
			}
		},
		releaseAfter: durationMs => kept().forEach(entry => (entry.keptUntilMs = nowMs() + durationMs)),
	};
}

function hasAnotherTurn(entry: Active): boolean {
	const {onMs = Infinity, offMs = Infinity} = entry.fault.rhythm ?? {};
	return Math.floor(lastMomentOf(entry) + offMs + onMs) <= entry.healAtMs;
}

/** When the fault is next due to end or to pause. In a pause, that is the end of its next time in force, or `Infinity` if none comes. */
function lastMomentOf({fault, appliedAs, healAtMs, turnAtMs}: Active): number {
	if (appliedAs !== null) {
		return Math.min(healAtMs, turnAtMs);
	}
	return turnAtMs < healAtMs ? Math.min(healAtMs, turnAtMs + (fault.rhythm?.onMs ?? 0)) : Infinity;
}
