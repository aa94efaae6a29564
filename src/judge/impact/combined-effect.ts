/** What several failures do at worst, for a line or a sentence that stands for all of them. */
import {maxOf, sum} from '../../core/lists.ts';
import {damagesData, dataLostOf} from './consequence.ts';
import type {CostShare, DataLost, Row} from './consequence.types.ts';
import {readEffect} from './effect.ts';
import type {FailureEffect, GuestGroup, GuestInterruption, ServiceEffect} from './effect.types.ts';

/** How many guests some failures hit. Results of the first releases have no counts, so `most` is 0 in them. */
export type GuestCount = {
	readonly most: number;
	/** Whether all failures that hit any guests hit the same number. */
	readonly isSame: boolean;
	/** Whether each of the failures hits some. */
	readonly isInEach: boolean;
	/** The guests that any of them hits. It is empty unless every failure names all of its own. */
	readonly members: readonly CostShare[];
};

export type CombinedGroup = GuestCount & GuestInterruption & DataLost;

/** A group that no failure has is `null`. */
export type CombinedEffect = {
	readonly effects: readonly FailureEffect[];
	/** They are down until somebody acts. Those that run twice are not among them. */
	readonly stopped: GuestCount | null;
	/** They run, but their users cannot reach them. */
	readonly unreachable: GuestCount | null;
	/** The guests that only the users of the failed switch lose. */
	readonly lostToOwnUsers: GuestCount | null;
	readonly restarted: CombinedGroup | null;
	readonly paused: CombinedGroup | null;
	/** How long the guests that keep running wait in the failures that stop or restart others. */
	readonly othersPause: GuestInterruption | null;
};

/** `total` is the number of guests in the design. */
export function combineEffects(rows: readonly Row[], total: number): CombinedEffect {
	const effects = rows.map(row => readEffect(row));
	return {
		effects,
		stopped: combineCounts(effects.map(withoutTwiceRunning)),
		unreachable: combineCounts(effects.map(({guests}) => guests.unreachable)),
		lostToOwnUsers: combineCounts(effects.map(({lostToOwnUsers}) => lostToOwnUsers)),
		restarted: combineGroups(effects.map(({guests}) => guests.restarted)),
		paused: combineGroups(effects.map(({guests}) => guests.paused)),
		othersPause: findLongest(effects.flatMap(effect => listOthersPauses(effect, total))),
	};
}

/** `groups` has one entry for each failure, which is `null` if it hits none. */
function combineCounts(groups: readonly (GuestGroup | null)[]): GuestCount | null {
	const found = groups.filter(group => group !== null);
	const most = maxOf(
		found.map(({count}) => count),
		0,
	);
	const isNamed = found.every(
		({count, members}) => count === sum(members.map(({names}) => names.length)),
	);
	return found.length === 0
		? null
		: {
				most,
				isSame: found.every(({count}) => count === most),
				isInEach: found.length === groups.length,
				members: isNamed ? found.flatMap(({members}) => members) : [],
			};
}

const countIn = (groups: readonly (GuestGroup | null)[]): number =>
	sum(groups.map(group => group?.count ?? 0));

function withoutTwiceRunning({guests, guestsRunningTwice}: FailureEffect): GuestGroup | null {
	const {stopped} = guests;
	if (stopped === null || guestsRunningTwice === null) {
		return stopped;
	}
	const count = stopped.count - guestsRunningTwice;
	const members = stopped.members.filter(share => !damagesData(share));
	return count > 0 ? {...stopped, count, members} : null;
}

function combineGroups(groups: readonly (GuestGroup | null)[]): CombinedGroup | null {
	const count = combineCounts(groups);
	const found = groups.filter(group => group !== null);
	const longest = findLongest(found);
	return count && longest && {...longest, ...dataLostOf(found), ...count};
}

const findLongest = (interruptions: readonly GuestInterruption[]): GuestInterruption | null =>
	interruptions.toSorted((a, b) => (b.lastsMs ?? 0) - (a.lastsMs ?? 0))[0] ?? null;

/** A store counts as back with its first client, and other guests may wait for longer. So both pauses count. */
function listOthersPauses({guests, storage}: FailureEffect, total: number): GuestInterruption[] {
	const {stopped, unreachable, restarted, paused} = guests;
	if ((stopped ?? unreachable ?? restarted) === null) {
		return [];
	}
	const unknown = storage?.isPauseUnknown === true && {unknown: true as const};
	const leavesSomeRunning =
		restarted !== null && countIn([restarted, stopped, unreachable]) < total;
	return [paused, leavesSomeRunning && storage !== null && pauses(storage) ? storage : null]
		.filter(pause => pause !== null)
		.map(({lastsMs, evidence}) => ({lastsMs, evidence, restarts: false, ...unknown}));
}

const pauses = ({state, isPauseUnknown, lastsMs}: ServiceEffect): boolean =>
	state === 'paused' || (isPauseUnknown && lastsMs !== null);
