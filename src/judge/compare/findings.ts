/** Finds the open findings that an earlier judgement lacks or has in a milder state. This is the only place that decides when two findings are the same. */
import {comesWithWatchdog, compareRow} from './failures.ts';
import {pairTables} from './pairing.ts';
import {intersects} from '../../core/lists.ts';
import {memoize} from '../../core/memoize.ts';
import type {Finding, FindingId} from '../scoring/findings/schema.ts';
import {
	isOfCheck,
	rowsOfFinding,
	listOpenFindings,
	type WithFindings,
	compareFindingSeverity,
} from '../scoring/findings/read.ts';
import type {Compared} from '../scoring/judge.ts';
import {blockerIdOf} from '../scoring/pipeline.ts';
import {partName} from '../../outcome/words/failure-names.ts';
import type {Row} from '../../outcome/row.schema.ts';
import type {IdentifiedChange} from './change.types.ts';
import {withStatus} from '../../core/named-items.ts';
import {findingOfCheck} from '../scoring/findings/finding.ts';

type FindingState = Pick<Finding, 'state' | 'unanswered'>;

type WorseFinding = {
	readonly finding: Finding;
	/** The earlier state of its check, or the worst earlier state of its failures. It is `null` if no earlier finding covered them. */
	readonly was: FindingState | null;
	/** The worst earlier state of any part of the same kind that failed for the same cause, whatever its name. For a check, this equals `was`. */
	readonly wasOfSameKind: FindingState | null;
	/** It is `false` if the only news is that new parts fail, for a cause that already had a finding as severe. */
	readonly isNewHarm: boolean;
};

export function findWorseFindings(
	before: Compared,
	after: Compared,
): readonly IdentifiedChange<WorseFinding>[] {
	return listOpenFindings(after).flatMap(finding => {
		const isCheck = finding.failures.length === 0 || isOfCheck(finding);
		const worsened = isCheck
			? compareByCheck(finding, before)
			: compareByFailures(finding, before, after);
		const status = finding.unanswered === true ? 'unknown' : 'fail';
		return worsened.map(facts => ({...facts, id: blockerIdOf(finding), status}));
	});
}

/** Whether the other judgement has no part of the finding. A risk that it accepts still counts as present there. */
export const isOnlyHere = ({finding, was}: WorseFinding): boolean =>
	was?.state !== 'accepted' && isMilder(was, finding);

const isMilder = (old: FindingState | null, now: FindingState): boolean =>
	old === null || compareFindingSeverity(now, old) < 0;

const worstState = (states: readonly FindingState[]): FindingState | null =>
	states.toSorted(compareFindingSeverity)[0] ?? null;

/** These two checks both report that bulk traffic shares corosync's link. */
const SHARED_LINK: readonly FindingId[] = ['ring-and-storage', 'ring-under-load'];

/**
 * Returns the finding of a check if it is worse than before. The earlier state is also looked for in findings that the check was merged into, and in
 * those of the symptoms that it now explains.
 */
function compareByCheck(finding: Finding, before: WithFindings): readonly WorseFinding[] {
	const ids = SHARED_LINK.includes(finding.id) ? SHARED_LINK : [finding.id];
	const names = new Set([...ids, ...(finding.explains ?? [])]);
	const states = before.findings.flatMap((old): readonly FindingState[] => {
		if ([old.id, ...(old.explains ?? [])].some(id => names.has(id))) {
			return [old];
		}
		return before.checks
			.filter(({id}) => ids.includes(id) && old.checks.includes(id))
			.map(check => (old.state === 'accepted' ? old : findingOfCheck(check)));
	});
	const was = worstState(states);
	return isMilder(was, finding) ? [{finding, was, wasOfSameKind: was, isNewHarm: true}] : [];
}

function compareByFailures(
	finding: Finding,
	before: Compared,
	after: Compared,
): readonly WorseFinding[] {
	const stateOf = (row: Row) => indexStates(before).get(row.id) ?? null;
	const wasMilder = (old: Row): boolean => isMilder(stateOf(old), finding);
	const pairing = pairTables(before, after);
	// A part with another name is the same if it fails for the same cause, and costs no more.
	const listSame = (row: Row): readonly Row[] =>
		[pairing.rows.get(row.id) ?? []]
			.flat()
			.filter(old => old.id === row.id || (old.cause === row.cause && costsNoMore(row)));
	const costsNoMore = (row: Row): boolean => compareRow(pairing)(row).costs.length === 0;
	const isKnownRisk = (row: Row): boolean =>
		costsNoMore(row) && !compareRow(pairing)(row).alike.every(wasMilder);
	const rows = rowsOfFinding(finding, after);
	const worseRows = rows.filter(
		row =>
			[row, ...listSame(row)].every(wasMilder) &&
			!isKnownRisk(row) &&
			!comesWithWatchdog(compareRow(pairing)(row)),
	);
	const [worst] = rows;
	if (worst === undefined || worseRows.length === 0) {
		return [];
	}
	const sameCause = before.findings.filter(
		({cause, failures}) => cause === finding.cause && failures.length > 0,
	);
	const ofKind = (pairing.kinds.get(partName(worst)) ?? []).map(({id}) => id);
	return [
		{
			finding,
			was: worstState(rows.flatMap(listSame).flatMap(old => stateOf(old) ?? [])),
			wasOfSameKind: worstState(sameCause.filter(({failures}) => intersects(failures, ofKind))),
			isNewHarm: worseRows.flatMap(listSame).length > 0 || isMilder(worstState(sameCause), finding),
		},
	];
}

/** The state of each row's finding. A row that violates the requirements blocks, whichever finding reports it. */
const indexStates = memoize(
	({findings, consequences}: WithFindings) =>
		new Map<string, FindingState>([
			...findings.flatMap(finding => finding.failures.map(id => [id, finding] as const)),
			...withStatus(consequences, 'violated').map(({id}) => [id, {state: 'blocks'}] as const),
		]),
);
