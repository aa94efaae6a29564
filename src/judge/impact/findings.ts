/** Groups rows of the impact table into one finding for each cause. */
import {groupBy} from '../../core/group-by.ts';
import {coveringFailureId, isOfKind} from '../../model/network/failure-ids.ts';
import type {RootCause} from '../../outcome/causes.ts';
import {describeFailures} from '../../outcome/words/findings.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {countMostHit} from '../../outcome/rows.ts';
import {severityOf} from '../../outcome/severity.ts';

export type RowFinding = {
	readonly cause: RootCause;
	/** The rows with this cause, the worst first. */
	readonly rows: readonly [Row, ...Row[]];
	/** The finding in a few sentences. */
	readonly text: string;
};

/** Groups rows into one finding for each cause, the worst first. `all` is the whole table. */
export function groupRowsIntoFindings(
	rows: readonly Row[],
	all: readonly Row[],
): readonly RowFinding[] {
	const byCause = groupBy(rows.toSorted(worseFirst), ({cause}) => cause ?? 'not-restarted');
	return [...byCause].map(([cause, group]) => ({
		cause,
		rows: group,
		text: describeFailures(group, all),
	}));
}

/**
 * Orders rows: violations first, then whole parts, then by severity, then by how many they hit. A server is a whole part beside its daemon and
 * a cold start without it, and comes first because it says more.
 */
function worseFirst(a: Row, b: Row): number {
	const isPartOfLarger = ({id}: Row): number =>
		Number(!isOfKind(id, 'tunnel') && coveringFailureId(id) !== id);
	return (
		Number(b.status === 'violated') - Number(a.status === 'violated') ||
		isPartOfLarger(a) - isPartOfLarger(b) ||
		severityOf(b) - severityOf(a) ||
		countMostHit([b]) - countMostHit([a])
	);
}
