/** Sorts the guests of a row into those that stop, are unreachable, restart and pause. */
import {damagesData, dataLostOf, findCell, staysDown} from './consequence.ts';
import type {Cell, DataLost, Row, CostShare} from './consequence.types.ts';
import type {GuestGroup, GuestGroups} from './effect.types.ts';

export function groupGuests(row: Row): GuestGroups {
	const guests = findCell(row, 'guests');
	if (guests === undefined) {
		return {stopped: null, unreachable: null, restarted: null, paused: null};
	}
	// The first releases had no cell for the users.
	const users = findCell(row, 'users') ?? {...guests, origin: 'guests'};
	const cells = {
		guests: {evidence: row.evidence, ...guests},
		users: {evidence: row.evidence, ...users},
	};
	return (guests.shares ?? users.shares) === undefined ? groupByCounts(cells) : groupByNames(cells);
}

/** The guests that only the users of the failed switch or machine lose. */
export function groupOwnUsersGuests(row: Row): GuestGroup | null {
	const users = findCell(row, 'users');
	return users?.origin === 'users' && staysDown(users)
		? toGroup(
				{evidence: row.evidence, ...users},
				users.shares?.filter(staysDown).flatMap(({names}) => names).length,
				users.shares?.filter(staysDown),
			)
		: null;
}

type GuestCells = {readonly guests: Cell; readonly users: Cell};

const needsIntervention = (cost: Cell | CostShare): boolean => staysDown(cost) || damagesData(cost);

/**
 * Groups the guests by the names in the cells' `shares`. A guest can be named twice: for its own loss, and for that of the path to it.
 * If it restarts in 2 min and its address follows in 4, it counts as a restart of 4 min.
 */
function groupByNames({guests, users}: GuestCells): GuestGroups {
	const ofGuests = guests.shares ?? [];
	const ofPaths = (users.shares ?? []).filter(
		share => users.origin !== 'users' || !staysDown(share),
	);
	const interruptions = [...ofGuests, ...ofPaths]
		.filter(({consequence}) => consequence === 'interrupted')
		.sort((a, b) => (b.lastsMs ?? 0) - (a.lastsMs ?? 0));
	const grouped = new Set<string>();
	// Makes a group of the guests in `shares` that no earlier call has taken. `restarts` is left out for guests that do not come back by themselves.
	const take = (shares: readonly CostShare[], restarts?: boolean): GuestGroup | null => {
		const members = shares.flatMap(share => {
			const names = share.names.filter(name => !grouped.has(name));
			names.forEach(name => grouped.add(name));
			return names.length === 0 ? [] : {...share, names};
		});
		const taken = new Set(members.flatMap(({names}) => names));
		const timedBy = restarts === undefined ? members : interruptions;
		const longest = timedBy.find(({names}) => names.some(name => taken.has(name)));
		return longest === undefined
			? null
			: toGroup({...longest, ...dataLostOf(members), restarts}, taken.size, members);
	};
	const stopped = take(ofGuests.filter(needsIntervention));
	return {
		// The standby of a router VM has no share, but its cell counts it.
		stopped: stopped && {...stopped, count: Math.max(stopped.count, guests.count ?? 0)},
		unreachable: take(ofPaths.filter(needsIntervention)),
		restarted: take(
			ofGuests.filter(({restarts}) => restarts === true),
			true,
		),
		paused: take(interruptions, false),
	};
}

/** Results before 0.9.0 name no guests, and count only those that a failure hits hardest. */
function groupByCounts({guests, users}: GuestCells): GuestGroups {
	const stopped = needsIntervention(guests) ? toGroup(guests) : null;
	const cutOffCount = (users.count ?? 0) - (stopped?.count ?? 0);
	const isCutOff =
		staysDown(users) && users.origin === undefined && (stopped === null || cutOffCount > 0);
	return {
		stopped,
		unreachable: isCutOff ? toGroup(users, cutOffCount) : null,
		...splitInterrupted(users.origin === 'users' ? guests : users),
	};
}

/** The earliest results do not say whether guests restart or pause. They count as restarted, which is the worse. */
function splitInterrupted(cell: Cell): Pick<GuestGroups, 'restarted' | 'paused'> {
	const {consequence, restarts, count = 0, restartCount = count} = cell;
	if (consequence !== 'interrupted') {
		return {restarted: null, paused: null};
	}
	return restarts === false
		? {restarted: null, paused: toGroup(cell)}
		: {
				restarted: toGroup(cell, restartCount),
				paused:
					restartCount < count
						? {...toGroup(cell, count - restartCount), lastsMs: null, restarts: false}
						: null,
			};
}

function toGroup(
	cost: Pick<Cell, 'consequence' | 'lastsMs' | 'evidence' | 'count' | 'restarts'> & DataLost,
	count = cost.count ?? 0,
	members: readonly CostShare[] = [],
): GuestGroup {
	const {consequence, lastsMs, evidence = 'static', restarts} = cost;
	return {
		count,
		members,
		lastsMs: consequence === 'interrupted' ? lastsMs : null,
		evidence,
		restarts,
		...dataLostOf([cost]),
	};
}
