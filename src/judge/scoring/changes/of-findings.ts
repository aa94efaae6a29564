/** The one rule for "the same finding", and the findings to act on that an earlier judgement lacks or has in a milder state. */
import {memoize} from '../../../core/memoize.ts';
import {findKnownRisks, type Identified} from '../../impact/changes/index.ts';
import type {Row} from '../../impact/index.ts';
import {partName} from '../../impact/words/index.ts';
import {graverFirst} from '../findings/draft.ts';
import {
	type Finding,
	findingOfCheck,
	isOfCheck,
	rowsOf,
	toActOn,
	type WithFindings,
} from '../findings/read.ts';
import type {FindingId} from '../findings/schema.ts';
import type {Compared} from '../judge.ts';
import {blockerIdOf} from '../pipeline.ts';

type FindingState = Pick<Finding, 'state' | 'unanswered'>;

export type GraverFinding = {
	readonly finding: Finding;
	/** How its check stood before, or the gravest of its failures. It is `null` if no finding had them. */
	readonly was: FindingState | null;
	/** The same, also counting a part of the same kind that failed for the same cause under any name. */
	readonly wasAlike: FindingState | null;
	/** It is `false` if all that is new are parts that fail for a cause that was as grave already. */
	readonly isNewHarm: boolean;
};

export function graverFindings(
	before: Compared,
	after: Compared,
): readonly Identified<GraverFinding>[] {
	return toActOn(after).flatMap(finding => {
		const isCheck = finding.failures.length === 0 || isOfCheck(finding);
		const graver = isCheck ? ofCheck(finding, before) : ofFailures(finding, before, after);
		const status = finding.unanswered === true ? 'unknown' : 'fail';
		return graver.map(facts => ({...facts, id: blockerIdOf(finding), status}));
	});
}

/** Whether the other judgement has no part of the finding. A risk that it accepts still counts as present there. */
export const isOnlyHere = ({finding, was}: GraverFinding): boolean =>
	was?.state !== 'accepted' && isMilder(was, finding);

const isMilder = (old: FindingState | null, now: FindingState): boolean =>
	old === null || graverFirst(now, old) < 0;

const gravest = (standings: readonly FindingState[]): FindingState | null =>
	standings.toSorted(graverFirst)[0] ?? null;

/** These two checks both report that bulk traffic shares corosync's link. */
const SHARED_LINK: readonly FindingId[] = ['ring-and-storage', 'ring-under-load'];

/** A check also counts where it was a part of another finding, and a cause where only its symptoms were reported. */
function ofCheck(finding: Finding, before: WithFindings): readonly GraverFinding[] {
	const ids = SHARED_LINK.includes(finding.id) ? SHARED_LINK : [finding.id];
	const names = new Set([...ids, ...(finding.explains ?? [])]);
	const standings = before.findings.flatMap((old): readonly FindingState[] => {
		if ([old.id, ...(old.explains ?? [])].some(id => names.has(id))) {
			return [old];
		}
		return before.checks
			.filter(({id}) => ids.includes(id) && old.checks.includes(id))
			.map(check => (old.state === 'accepted' ? old : findingOfCheck(check)));
	});
	const was = gravest(standings);
	return isMilder(was, finding) ? [{finding, was, wasAlike: was, isNewHarm: true}] : [];
}

function ofFailures(finding: Finding, before: Compared, after: Compared): readonly GraverFinding[] {
	const {rows, byFailure} = indexOf(before);
	const wasMilder = ({id}: Row): boolean => isMilder(byFailure.get(id) ?? null, finding);
	const graver = rowsOf(finding, after).filter(
		row => wasMilder(row) && findKnownRisks(row, before, after).every(wasMilder),
	);
	if (graver.length === 0) {
		return [];
	}
	const sameCause = before.findings.filter(
		({cause, failures}) => cause === finding.cause && failures.length > 0,
	);
	const worst = indexOf(after).rows.get(finding.failures[0] ?? '');
	const isOfItsKind = (id: string): boolean => {
		const row = rows.get(id);
		return row !== undefined && worst !== undefined && partName(row) === partName(worst);
	};
	const same = finding.failures.flatMap(id => byFailure.get(id) ?? []);
	const alike = sameCause.filter(({failures}) => failures.some(isOfItsKind));
	return [
		{
			finding,
			was: gravest(same),
			wasAlike: gravest(alike),
			isNewHarm: graver.some(({id}) => rows.has(id)) || isMilder(gravest(sameCause), finding),
		},
	];
}

/** A row that breaks the requirements blocks, whichever finding reports it. */
const indexOf = memoize((judged: WithFindings) => {
	const violated = judged.consequences.filter(({status}) => status === 'violated');
	return {
		rows: new Map(judged.consequences.map(row => [row.id, row])),
		byFailure: new Map<string, FindingState>([
			...judged.findings.flatMap(one => one.failures.map(id => [id, one] as const)),
			...violated.map(({id}) => [id, {state: 'blocks'}] as const),
		]),
	};
});
