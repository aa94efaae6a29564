/** Reads what a row of the impact table means, so that other folders need not test its cells. It works on the stored rows of every release. */
import {maxOf} from '../../core/lists.ts';
import {memoize} from '../../core/memoize.ts';
import {
	damagesData,
	dataLostOf,
	findCell,
	isAboutGuest,
	isNoticed,
	losesQuorum,
	staysDown,
	stopsMoreThanGuests,
} from './consequence.ts';
import type {Cell, Consequence, Row} from './consequence.types.ts';
import type {FailureEffect, ServiceEffect, UsersOutage} from './effect.types.ts';
import {groupGuests, groupOwnUsersGuests} from './guest-groups.ts';

/** Says what a failure does to quorum, to each group of guests, and to what they depend on. */
export const readEffect = memoize((row: Row): FailureEffect => {
	const longestMs = maxOf(
		row.cells.filter(isNoticed).map(({lastsMs}) => lastsMs ?? Infinity),
		0,
	);
	const guests = findCell(row, 'guests');
	const briefPauses = row.cells.filter(cell => isAboutGuest(cell) && !isNoticed(cell));
	return {
		quorum: readQuorum(row),
		guests: groupGuests(row),
		lostToOwnUsers: groupOwnUsersGuests(row),
		stops: row.stops ?? [],
		guestsRunningTwice: guests !== undefined && damagesData(guests) ? (guests.count ?? 0) : null,
		guestsWithoutCopy: guests?.disks?.withoutCopy ?? 0,
		unnoticedPauseMs: maxOf(
			briefPauses.map(({lastsMs}) => lastsMs ?? 0),
			0,
		),
		usersOutage: readUsersOutage(row),
		storage: readService(row, 'storage'),
		addresses: readService(row, 'addresses'),
		dataLost: dataLostOf(row.cells),
		longestOutageMs: longestMs === Infinity ? null : longestMs,
	};
});

/** Whether both sides of a partition keep quorum, and go on running. */
export const splitsQuorum = (row: Row): boolean => readEffect(row).quorum?.state === 'split';

/** Whether a failure leaves a gateway's address on two servers. Results up to 0.12.0 only say that it is down, which gives `undefined`. */
export function splitsGateway(row: Row): boolean | undefined {
	const cell = findCell(row, 'addresses');
	return cell !== undefined && staysDown(cell) && cell.heldTwice;
}

export const waitsForFence = (row: Row): boolean =>
	readEffect(row).quorum?.state === 'awaits-fence';

/** Whether users lose guests for too long. The failure of their own switch does not count. */
export const takesGuests = (row: Row): boolean =>
	readEffect(row).usersOutage?.isOwnSwitch === false;

/** Whether the only lasting harm is to users who sit on the failed part, which is outside the verdict. */
export function isOnlyOfOwnUsers(row: Row): boolean {
	const lasting = row.cells.filter(cell => isNoticed(cell) && cell.consequence !== 'interrupted');
	return lasting.length > 0 && lasting.every(({origin}) => origin === 'users');
}

/** Whether a node takes only its own guests down, and nobody promised to restart them. */
export const isWithoutHa = (row: Row): boolean =>
	row.part === 'node' &&
	row.status !== 'violated' &&
	(row.cause ?? 'not-restarted') === 'not-restarted' &&
	readEffect(row).usersOutage?.guestsRun === false &&
	!losesQuorum(row);

/** Counts the guests that users lose for too long, of the `total` that the design has. */
export function countLostGuests(row: Row, total: number): number {
	const count = readEffect(row).usersOutage?.count ?? 0;
	return count === 'all' ? total : count;
}

/** The part of a row that says what users lose. A run that has no row has only cells. */
type PartialRow = Pick<Row, 'cells'> & Partial<Row>;

/** Whether users lose every guest of a running cluster for too long. */
export function takesEveryGuest(row: PartialRow, total: number): boolean {
	const outage = readUsersOutage(row);
	return outage?.isOwnSwitch === false && outage.count === total;
}

function readQuorum(row: Row): FailureEffect['quorum'] {
	const cell = findCell(row, 'management');
	if (cell === undefined) {
		return null;
	}
	const common = {resetsNodes: row.resetsNodes === true, isFrozen: stopsMoreThanGuests(cell)};
	if (!losesQuorum(row)) {
		return {state: 'holds', ...common};
	}
	if (row.cause === 'split-brain' && !common.resetsNodes) {
		return {state: 'split', ...common};
	}
	return {state: cell.awaitsFence === true ? 'awaits-fence' : 'lost', ...common};
}

function readUsersOutage(row: PartialRow): UsersOutage | null {
	const cell = findCell(row, 'users');
	if (cell === undefined || !isLostForTooLong(row, cell)) {
		return null;
	}
	const {consequence, origin, assumed, count = 0} = cell;
	const guestsRun = origin !== 'guests';
	const common = {guestsRun, isOwnSwitch: origin === 'users', isAssumed: assumed === true};
	return consequence === 'interrupted'
		? {...common, kind: 'too-slow', count: countLateGuests(row) || count}
		: {
				...common,
				kind: guestsRun ? 'unreachable' : 'stopped',
				count: row.class === 'cold-start' ? 'all' : count,
			};
}

function countLateGuests({cells}: PartialRow): number {
	const shares = cells.filter(isAboutGuest).flatMap(cell => cell.shares ?? []);
	return new Set(shares.flatMap(({violates, names}) => (violates === true ? names : []))).size;
}

const SERVICE_STATES: Readonly<Record<Consequence, ServiceEffect['state']>> = {
	unnoticed: 'up',
	frozen: 'up',
	interrupted: 'paused',
	down: 'down',
	corrupts: 'damaged',
};

function readService(row: Row, aspect: 'storage' | 'addresses'): ServiceEffect | null {
	const cell = findCell(row, aspect);
	return cell === undefined
		? null
		: {
				state: SERVICE_STATES[cell.consequence],
				isLost: isLostForTooLong(row, cell),
				lastsMs: cell.lastsMs,
				isPauseUnknown: cell.unknown === true,
				evidence: cell.evidence,
			};
}

function isLostForTooLong({status, cause, isQuorumIgnored}: PartialRow, cell: Cell): boolean {
	// Such a row blocks for its lost quorum, however soon the guests are back.
	const blocksForQuorum = isQuorumIgnored === true && cause === 'votes';
	return cell.consequence === 'interrupted'
		? status === 'violated' && !blocksForQuorum
		: staysDown(cell) || damagesData(cell);
}

/** How long guests are interrupted in a failure that leaves none of them down. */
export function guestInterruptionMs(row: Row): number {
	const cell = findCell(row, 'guests');
	return cell?.consequence === 'interrupted' ? (cell.lastsMs ?? 0) : 0;
}

/** Whether guests may have to wait for this storage. Only a run shows that it does not pause. */
export const mayPause = (storage: ServiceEffect | null): boolean =>
	storage !== null &&
	(storage.state !== 'up' || storage.isPauseUnknown || storage.evidence === 'static');

/** The most guests, stores or addresses that one of these failures hits. */
export const countMostHit = (rows: readonly Row[]): number =>
	maxOf(
		rows.flatMap(({cells}) => cells.map(({count = 0}) => count)),
		0,
	);
