/** What each failure costs one guest, store or address, and whether that is more than it was. */
import {groupBy} from '../../../core/group-by.ts';
import {memoize} from '../../../core/memoize.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {dataLostMsOf, describeLongerOutage, hasUnknownPauses} from './of-rows.ts';
import {severityOf} from '../consequence.ts';
import type {ImpactAspect, Row, CostShare, Subjects} from '../consequence.types.ts';
import {partName} from '../words/failure-names.ts';
import {dataLostText} from '../words/amounts.ts';

export type StoredGuest = Subjects['guests'][number];

/** A guest, a store or an address, with the table of its design. */
export type ComparedSubject = Pick<StoredGuest, 'name'> &
	Partial<StoredGuest> & {readonly table: IndexedTable};

export type IndexedTable = {
	readonly rows: ReadonlyMap<string, Row>;
	readonly byKind: ReadonlyMap<string, readonly Row[]>;
};

export const indexTable = memoize((rows: readonly Row[]): IndexedTable => ({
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

export const shareOf = (row: Row, aspect: ImpactAspect, name: string): CostShare | undefined =>
	sharesByName(row).get(aspect)?.get(name);

type TablePosition = {readonly row: Row; readonly aspect: ImpactAspect};

/**
 * Says how a failure costs a subject more than it did, or returns `null`. If vm1 has moved from pve1 to pve2, the failure of pve2 may
 * cost it as much as that of pve1 did. In the same way, a new part may cost as much as the part of its kind that it replaces.
 */
export function describeCostIncrease(
	old: ComparedSubject,
	now: ComparedSubject,
	{row, aspect}: TablePosition,
): string | null {
	if (
		shareOf(row, aspect, now.name) === undefined ||
		(aspect === 'users' && old.isReached !== true)
	) {
		return null;
	}
	const compareWith = (earlier: Row): string | null =>
		describeIncrease(
			readSubjectCost(old, {row: earlier, aspect}),
			readSubjectCost(now, {row, aspect}),
		);
	const same = old.table.rows.get(row.id);
	// It is `undefined` if the part is new, and `null` if its failure costs no more than it did.
	const how = same && compareWith(same);
	if (how === null || (same !== undefined && onlyChangedVictim(old, now, {row, aspect, same}))) {
		return null;
	}
	const hasMoved = old.server !== now.server;
	// Whether the subject has shed the cost of this earlier failure: the part was replaced, or the subject has moved and now loses less by it.
	const isLeftBehind = (earlier: Row): boolean => {
		const later = now.table.rows.get(earlier.id);
		if (later === undefined) {
			return hasMoved || same === undefined;
		}
		return (
			hasMoved &&
			describeIncrease(
				readSubjectCost(now, {row: later, aspect}),
				readSubjectCost(old, {row: earlier, aspect}),
			) !== null
		);
	};
	const others = (old.table.byKind.get(partName(row)) ?? []).filter(isLeftBehind);
	const [costliest] = [...(same === undefined ? [] : [same]), ...others]
		.map(earlier => readSubjectCost(old, {row: earlier, aspect}))
		.sort(costlierFirst);
	return costliest === undefined || others.map(compareWith).includes(null)
		? null
		: compareWith(costliest.row);
}

/** Whether an earlier failure cost the subject at least as much. */
export const didCostAsMuch = (
	old: ComparedSubject,
	now: ComparedSubject,
	place: TablePosition & {readonly earlier: Row},
): boolean =>
	describeIncrease(
		readSubjectCost(old, {...place, row: place.earlier}),
		readSubjectCost(now, place),
	) === null;

const costlierFirst = (a: SubjectCost, b: SubjectCost): number =>
	severityOf(b) - severityOf(a) ||
	dataLostMsOf(b) - dataLostMsOf(a) ||
	(b.lastsMs ?? 0) - (a.lastsMs ?? 0);

/**
 * Whether a run shows the same harm as before, but to another guest. Timing decides which node is reset, and a row that is derived from
 * an identical part knows only roughly whose guests pause. This never applies to a guest that the failure stopped before too.
 */
function onlyChangedVictim(
	old: ComparedSubject,
	now: ComparedSubject,
	place: TablePosition & {readonly same: Row},
): boolean {
	const {aspect, same} = place;
	const [was, is] = [readSubjectCost(old, {row: same, aspect}), readSubjectCost(now, place)];
	if (is.evidence === 'static' || !isPause(was) || (aspect !== 'guests' && aspect !== 'users')) {
		return false;
	}
	const shares = same.cells.flatMap(cell =>
		cell.aspect === aspect || cell.aspect === 'guests' ? (cell.shares ?? []) : [],
	);
	return shares.some(share => {
		const other = {...share, row: same, disks: is.disks};
		const isSpared = (name: string): boolean => isPause(readSubjectCost({...now, name}, place));
		// Whether the harm of this share has passed on to this guest: it newly pauses as others did, or it stops while one of those no longer does.
		const hasPassedOn = isPause(is)
			? was.consequence === 'unnoticed' && share.consequence === 'interrupted'
			: share.names.some(isSpared);
		return share.evidence !== 'static' && hasPassedOn && describeIncrease(other, is) === null;
	});
}

/** Whether a guest at most waits, and goes on by itself. */
const isPause = ({consequence, restarts}: SubjectCost): boolean =>
	consequence === 'unnoticed' || (consequence === 'interrupted' && restarts !== true);

type SubjectCost = Omit<CostShare, 'names'> & {
	readonly row: Row;
	readonly disks: ComparedSubject['disks'];
};

function readSubjectCost(
	{name, disks}: ComparedSubject,
	{row, aspect}: TablePosition,
): SubjectCost {
	const share =
		shareOf(row, aspect, name) ?? (aspect === 'users' ? shareOf(row, 'guests', name) : undefined);
	const {names: _, ...cost} = share ?? {...UNAFFECTED, evidence: row.evidence};
	return {...cost, row, disks: aspect === 'guests' ? disks : undefined};
}

const UNAFFECTED = {names: [], consequence: 'unnoticed', lastsMs: null} as const;

function describeIncrease(old: SubjectCost, now: SubjectCost): string | null {
	if (severityOf(now) > severityOf(old) && now.consequence !== 'interrupted') {
		const was = old.consequence === 'unnoticed' ? 'unaffected' : old.consequence;
		return `was ${was}, now ${now.consequence}`;
	}
	const isNewViolation =
		now.violates === true && old.violates !== true && severityOf(now) >= severityOf(old);
	// A forecast knows no failover pauses.
	const areTimesComparable =
		(old.evidence === now.evidence || old.row.evidence === now.row.evidence) &&
		!hasUnknownPauses(old.row.cells);
	return (
		describeMoreDataLost(old, now) ??
		(areTimesComparable ? describeLongerOutage(old, now) : null) ??
		(isNewViolation ? `${now.consequence}, which is no longer allowed` : null)
	);
}

function describeMoreDataLost(old: SubjectCost, now: SubjectCost): string | null {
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
