/** Whether a failure costs more than it did. */
import {oneOrMany} from '../../../core/text.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {findCell, severityOf} from '../consequence.ts';
import type {ImpactAspect, Cell, Row, RowStatus} from '../consequence.types.ts';
import {dataLostText} from '../words/amounts.ts';
import {IMPACT_ASPECTS} from '../row.schema.ts';

const STATUS_RANKS: Readonly<Record<RowStatus, number>> = {
	survived: 0,
	accepted: 1,
	unclear: 2,
	violated: 3,
};

/** An outage counts as longer only if it more than doubles and grows by this much. HA recovery takes 110 to 200 s, depending on the seed. */
const LONGER_MS = 20_000;

/**
 * Says briefly how a row got worse, or returns `null` if it did not. A new failure counts unless it is survived. It compares only the
 * worst guest of each cell, which is all that older results store.
 */
export const describeRowRegression = (before: Row | undefined, after: Row): string | null =>
	describeWorseStatus(before, after) ?? describeWorseCell(before, after, IMPACT_ASPECTS);

export function describeWorseStatus(before: Row | undefined, after: Row): string | null {
	return STATUS_RANKS[after.status] > STATUS_RANKS[before?.status ?? 'survived']
		? `${before === undefined ? 'new' : `was ${before.status}`}, now ${after.status}: ${after.reason ?? after.consequence}`
		: null;
}

export function describeWorseCell(
	before: Row | undefined,
	after: Row,
	aspects: readonly ImpactAspect[],
): string | null {
	const earlier = before?.cells ?? [];
	const [first = null] = after.cells.flatMap(cell => {
		const old = earlier.find(({aspect}) => aspect === cell.aspect);
		// A loss that users suffer because guests stop is reported under the guests. An unknown cell cannot be compared.
		if (
			old === undefined ||
			!aspects.includes(cell.aspect) ||
			cell.origin === 'guests' ||
			(old.unknown === true && old.aspect === 'users')
		) {
			return [];
		}
		// A forecast knows no failover pauses, and a cell without evidence was stored before stalls were counted.
		const areTimesComparable = old.evidence === cell.evidence && !hasUnknownPauses(earlier);
		const slower = areTimesComparable ? describeLongerOutage(old, cell) : null;
		const was = describeEarlierState(old, earlier);
		return (
			describeWorseConsequence({old, was}, cell, after.status) ??
			describeLostCopies(old, cell) ??
			(slower === null ? [] : `${cell.aspect}: ${slower}`)
		);
	});
	return first;
}

/** Whether a row does not know how long its storage pauses. */
export const hasUnknownPauses = (cells: readonly Cell[]): boolean =>
	cells.some(({aspect, unknown}) => aspect === 'storage' && unknown === true);

/** Describes a cell of the earlier row. Guests that kept running are not called unaffected if their users could not reach them. */
function describeEarlierState({aspect, consequence}: Cell, cells: readonly Cell[]): string {
	if (consequence !== 'unnoticed') {
		return `was ${consequence}`;
	}
	const users = cells.find(cell => cell.aspect === 'users' && cell.consequence !== 'unnoticed');
	return aspect === 'guests' && users !== undefined
		? 'ran, but were unreachable'
		: 'was unaffected';
}

function describeWorseConsequence(
	{old, was}: {readonly old: Cell; readonly was: string},
	cell: Cell,
	status: RowStatus,
): string | null {
	const {aspect, consequence, count = 0} = cell;
	const {count: oldCount = count} = old;
	if (consequence !== old.consequence) {
		const isMoreSevere = severityOf(cell) > severityOf(old) && consequence !== 'interrupted';
		return isMoreSevere
			? `${aspect}: ${was}, now ${consequence}: ${cell.gravest ?? cell.text}`
			: null;
	}
	if (status === 'violated' && count > oldCount) {
		return `${aspect}: ${count} ${consequence}, was ${oldCount}`;
	}
	return describeMoreDataLost(old, cell);
}

function describeMoreDataLost(old: Cell, cell: Cell): string | null {
	// A guest that gains a replica starts to lose its last writes, where it used to lose its disk.
	const gainsCopies =
		(cell.disks?.withoutCopy ?? 0) < (old.disks?.withoutCopy ?? 0) && dataLostMsOf(old) === 0;
	// A cell without `evidence` is from an earlier release, and is not compared.
	return old.evidence !== undefined && !gainsCopies && dataLostMsOf(cell) > dataLostMsOf(old)
		? `${dataLostText(cell) ?? ''} lost, was ${formatDurationMs(dataLostMsOf(old))}`
		: null;
}

export const dataLostMsOf = ({
	dataLostMs = 0,
	dataLostUnbounded,
}: Pick<Cell, 'dataLostMs' | 'dataLostUnbounded'>): number =>
	dataLostUnbounded === true ? Infinity : dataLostMs;

/** Reports guests that had a replica or shared disks, and now have their only copy on their node. A new guest does not count. */
function describeLostCopies(old: Cell, cell: Cell): string | null {
	if (cell.disks === undefined || cell.disks.withoutCopy === 0) {
		return null;
	}
	const {withCopy, withoutCopy} = cell.disks;
	// In results without the counts, only the loss of the last writes shows that there were replicas.
	const isLost =
		old.disks === undefined
			? dataLostMsOf(old) > 0 && dataLostMsOf(cell) === 0
			: withoutCopy > old.disks.withoutCopy && withCopy < old.disks.withCopy;
	return isLost
		? `${withoutCopy} ${oneOrMany(withoutCopy, 'guest has', 'guests have')} no copy on another node any more`
		: null;
}

type Outage = Pick<Cell, 'consequence' | 'lastsMs'>;

export function describeLongerOutage(old: Outage, cell: Outage): string | null {
	const [wasMs, nowMs] = [old.lastsMs ?? 0, cell.lastsMs ?? 0];
	const wasEndless = old.lastsMs === null && old.consequence !== 'unnoticed';
	return !wasEndless &&
		severityOf(cell) >= severityOf(old) &&
		nowMs > Math.max(2 * wasMs, wasMs + LONGER_MS)
		? `out for ${formatDurationMs(nowMs)}, was ${formatDurationMs(wasMs)}`
		: null;
}

/** Whether a row cannot determine a cost that the other row shows. */
export function hidesCost(row: Row | undefined, other: Row | undefined): boolean {
	const costs = (other?.cells ?? []).filter(
		({consequence, unknown, origin}) =>
			consequence !== 'unnoticed' && unknown !== true && origin !== 'guests',
	);
	return (row?.cells ?? []).some(
		cell => cell.unknown === true && costs.some(({aspect}) => aspect === cell.aspect),
	);
}

/** Names what has become more severe, or else what takes longer. */
export function describeHigherCost(old: Row, {reason, cells}: Row): string {
	const pairs = cells
		.toSorted((a, b) => severityOf(b) - severityOf(a))
		.map(cell => ({cell, was: old.cells.find(({aspect}) => aspect === cell.aspect) ?? cell}));
	const moreSevere = pairs.find(({cell, was}) => severityOf(cell) > severityOf(was))?.cell;
	const slower = pairs.find(({cell, was}) => (cell.lastsMs ?? 0) > 2 * (was.lastsMs ?? Infinity));
	if (moreSevere === undefined && slower !== undefined) {
		const [now, was] = [slower.cell, slower.was].map(({lastsMs}) => formatDurationMs(lastsMs ?? 0));
		return `the outage lasts ${now} instead of ${was}`;
	}
	return moreSevere?.gravest ?? moreSevere?.text ?? reason ?? pairs[0]?.cell.text ?? '';
}

/** Whether users got their guests back without anybody's help, and no longer do. */
export const losesRecovery = (old: Row, row: Row): boolean =>
	findCell(old, 'users')?.consequence === 'interrupted' &&
	findCell(row, 'users')?.consequence === 'down';
