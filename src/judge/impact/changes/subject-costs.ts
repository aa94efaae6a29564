/** What each failure costs one guest, store or address, and whether that is more than it was. */
import {groupBy} from '../../../core/group-by.ts';
import {memoize} from '../../../core/memoize.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {dataLostMsOf, howSlower, lacksPauses} from './of-rows.ts';
import {severityOf} from '../consequence.ts';
import type {Aspect, Row, Share, Subjects} from '../consequence.types.ts';
import {partName} from '../words/failure-names.ts';
import {dataLostText} from '../words/amounts.ts';

export type Guest = Subjects['guests'][number];

/** A guest, a store or an address, with the table of its design. */
export type Subject = Pick<Guest, 'name'> & Partial<Guest> & {readonly table: Table};

export type Table = {
	readonly rows: ReadonlyMap<string, Row>;
	readonly byKind: ReadonlyMap<string, readonly Row[]>;
};

export const tableOf = memoize((rows: readonly Row[]): Table => ({
	rows: new Map(rows.map(row => [row.id, row])),
	byKind: groupBy(rows, partName),
}));

const sharesByName = memoize(
	({cells}: Row) =>
		new Map(
			cells.map(({aspect, shares = []}) => [
				aspect,
				new Map(shares.flatMap(share => share.names.map(name => [name, share]))),
			]),
		),
);

export const shareOf = (row: Row, aspect: Aspect, name: string): Share | undefined =>
	sharesByName(row).get(aspect)?.get(name);

type Place = {readonly row: Row; readonly aspect: Aspect};

/**
 * Says how a failure costs a subject more than it did, or returns `null`. A guest that has moved takes its failures along, so its new
 * node may cost it what its old node did. The same goes for a part that has replaced another.
 */
export function howCostlier(old: Subject, now: Subject, {row, aspect}: Place): string | null {
	if (
		shareOf(row, aspect, now.name) === undefined ||
		(aspect === 'users' && old.isReached !== true)
	) {
		return null;
	}
	const than = (earlier: Row): string | null =>
		howMore(costOf(old, {row: earlier, aspect}), costOf(now, {row, aspect}));
	const same = old.table.rows.get(row.id);
	const how = same && than(same);
	if (how === null || (same !== undefined && isOldHarm(old, now, {row, aspect, same}))) {
		return null;
	}
	const hasMoved = old.server !== now.server;
	const isLeftBehind = (earlier: Row): boolean => {
		const later = now.table.rows.get(earlier.id);
		if (later === undefined) {
			return hasMoved || same === undefined;
		}
		return (
			hasMoved &&
			howMore(costOf(now, {row: later, aspect}), costOf(old, {row: earlier, aspect})) !== null
		);
	};
	const others = (old.table.byKind.get(partName(row)) ?? []).filter(isLeftBehind);
	const [costliest] = [...(same === undefined ? [] : [same]), ...others]
		.map(earlier => costOf(old, {row: earlier, aspect}))
		.sort(costlierFirst);
	return costliest === undefined || others.map(than).includes(null) ? null : than(costliest.row);
}

/** Whether an earlier failure cost the subject at least as much. */
export const didCostAsMuch = (
	old: Subject,
	now: Subject,
	place: Place & {readonly earlier: Row},
): boolean => howMore(costOf(old, {...place, row: place.earlier}), costOf(now, place)) === null;

const costlierFirst = (a: Cost, b: Cost): number =>
	severityOf(b) - severityOf(a) ||
	dataLostMsOf(b) - dataLostMsOf(a) ||
	(b.lastsMs ?? 0) - (a.lastsMs ?? 0);

/**
 * Whether a run's harm only has another victim than before. Timing decides which node is reset, and a row that is taken from a like part
 * knows only roughly whose guests pause. This excuses no guest that the failure stopped before too.
 */
function isOldHarm(old: Subject, now: Subject, place: Place & {readonly same: Row}): boolean {
	const {aspect, same} = place;
	const [was, is] = [costOf(old, {row: same, aspect}), costOf(now, place)];
	if (is.evidence === 'static' || !isPause(was) || (aspect !== 'guests' && aspect !== 'users')) {
		return false;
	}
	const shares = same.cells.flatMap(cell =>
		cell.aspect === aspect || cell.aspect === 'guests' ? (cell.shares ?? []) : [],
	);
	return shares.some(share => {
		const other = {...share, row: same, disks: is.disks};
		const isSpared = (name: string): boolean => isPause(costOf({...now, name}, place));
		const isVacant = isPause(is)
			? was.consequence === 'unnoticed' && share.consequence === 'interrupted'
			: share.names.some(isSpared);
		return share.evidence !== 'static' && isVacant && howMore(other, is) === null;
	});
}

/** Whether a guest at most waits, and goes on by itself. */
const isPause = ({consequence, restarts}: Cost): boolean =>
	consequence === 'unnoticed' || (consequence === 'interrupted' && restarts !== true);

type Cost = Omit<Share, 'names'> & {readonly row: Row; readonly disks: Subject['disks']};

function costOf({name, disks}: Subject, {row, aspect}: Place): Cost {
	const share =
		shareOf(row, aspect, name) ?? (aspect === 'users' ? shareOf(row, 'guests', name) : undefined);
	const {names: _, ...cost} = share ?? {...UNAFFECTED, evidence: row.evidence};
	return {...cost, row, disks: aspect === 'guests' ? disks : undefined};
}

const UNAFFECTED = {names: [], consequence: 'unnoticed', lastsMs: null} as const;

function howMore(old: Cost, now: Cost): string | null {
	if (severityOf(now) > severityOf(old) && now.consequence !== 'interrupted') {
		const was = old.consequence === 'unnoticed' ? 'unaffected' : old.consequence;
		return `was ${was}, now ${now.consequence}`;
	}
	const isBeyond =
		now.violates === true && old.violates !== true && severityOf(now) >= severityOf(old);
	// A forecast knows no failover pauses.
	const isTimedAlike =
		(old.evidence === now.evidence || old.row.evidence === now.row.evidence) &&
		!lacksPauses(old.row.cells);
	return (
		moreDataLost(old, now) ??
		(isTimedAlike ? howSlower(old, now) : null) ??
		(isBeyond ? `${now.consequence}, which is no longer allowed` : null)
	);
}

function moreDataLost(old: Cost, now: Cost): string | null {
	if (old.disks === undefined || old.disks === 'local') {
		return null;
	}
	if (now.disks === 'local') {
		return now.consequence === 'unnoticed' ? null : 'no copy on another node any more';
	}
	// A replica that could not be started lost no data, and one that starts now is no worse for it.
	const wasNotStarted =
		old.disks === 'replicated' && old.consequence === 'down' && dataLostMsOf(old) === 0;
	return !wasNotStarted && dataLostMsOf(now) > dataLostMsOf(old)
		? `${dataLostText(now) ?? ''} lost, was ${formatDurationMs(dataLostMsOf(old))}`
		: null;
}
