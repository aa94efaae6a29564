/** The side effects of repairs: failures that cost more, and risks that are new. Both judgements are forecasts, or both are proofs. */
import {intersection} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import {isUnformed} from '../../../judge/scoring/answers/state-and-mark.ts';
import {type Finding, gistOf, isOfCheck} from '../../../judge/scoring/findings/read.ts';
import type {Judgement} from '../../../judge/scoring/judge.ts';
import {findLostFailover} from './lost-failover.ts';
import {describeHigherCost} from '../../../report/comparison/higher-cost.ts';
import {partsText} from '../../../outcome/words/failure-names.ts';
import type {Row} from '../../../outcome/row.schema.ts';
import {severityOf} from '../../../outcome/severity.ts';
import {type DesignChange, listChanges, listWorseChanges} from '../../../judge/compare/changes.ts';
import {joinSentences} from '../../../judge/checks/_sentences.ts';
import type {DesignAsWritten} from '../../../judge/advice/_change.ts';

/** A failure's row in the impact table after the repairs, with its row before them as `old`. */
export type ChangedRow = Row & {readonly old: Row};

export type RepairHarm = {
	readonly failures: readonly ChangedRow[];
	readonly findings: readonly Finding[];
	/** Set if it is not known which of several needed steps makes the failures cost more. */
	readonly isOfAllSteps?: boolean;
	/** Those of the findings for which that is not known. */
	readonly risksOfAllSteps?: readonly Finding[];
};

/**
 * Returns the failures that cost more afterwards, and the new risks. `describedRows` are left out, because the caller describes their higher cost itself.
 * A cluster that does not form, or does not start (no `consequences`), cannot get worse: a repair only brings its other risks to light.
 */
export function findRepairHarm(
	before: Judgement,
	after: Judgement,
	describedRows: readonly Row[],
): RepairHarm {
	if (isUnformed(before) || before.consequences.length === 0) {
		return {failures: [], findings: []};
	}
	const describedIds = new Set(describedRows.map(({id}) => id));
	const failures = listWorseChanges('failure', before, after).flatMap(({row, old}) =>
		old === undefined || describedIds.has(row.id) ? [] : {...row, old},
	);
	const costlier = new Set([...describedIds, ...failures.map(({id}) => id)]);
	const findings = listWorseChanges('finding', before, after).flatMap(({finding, isNewHarm}) => {
		const isDescribed = !isOfCheck(finding) && finding.failures.some(id => costlier.has(id));
		return isNewHarm && !isDescribed ? finding : [];
	});
	return {failures, findings};
}

/** Whether the repairs' side effects count against them. The failover that every second corosync link gives up does not count. */
export function isHarmfulRepair(before: Judgement, after: Judgement): boolean {
	const lost = findLostFailover(before, after);
	const {failures, findings} = findRepairHarm(
		before,
		after,
		lost?.isOfCables === true ? lost.rows : [],
	);
	return failures.length + findings.length > 0;
}

/** Words the harm as a drawback, or returns `null` if there is none. */
export function describeRepairHarm(
	{failures, findings, isOfAllSteps = false, risksOfAllSteps = []}: RepairHarm,
	after: Judgement,
): string | null {
	const bySeverity = failures.toSorted((a, b) => severityOf(b) - severityOf(a));
	// The words name the guests of one failure, so they stand only for the failures that have the same.
	const [worst, ...others] = groupBy(bySeverity, row => describeHigherCost(row.old, row));
	const name = (rows: readonly Row[]): string =>
		partsText(intersection(failures, rows), after.consequences);
	const leadOf = (finding: Finding): string =>
		risksOfAllSteps.includes(finding) ? 'New risk of all needed steps together' : 'New risk';
	const sentences = [
		worst &&
			`After ${isOfAllSteps ? 'all needed steps' : 'this change'}, a failure of ${name(worst[1])} has a worse impact: ${worst[0]}.`,
		others.length > 0 && `So does a failure of ${name(others.flatMap(([, rows]) => rows))}.`,
		...findings.map(finding => `${leadOf(finding)}: ${describeNewRisk(finding, after)}`),
	];
	return joinSentences(...sentences) || null;
}

/** Where a guess leaves the latency open, the check's reason says so twice: by its range, and by the guess. */
function describeNewRisk(finding: Finding, after: Judgement): string {
	const guess = after.assumed.find(({matters}) => matters?.check === finding.id)?.matters;
	return finding.id === 'ring-latency' && finding.unanswered === true && guess
		? guess.text
		: gistOf(finding, after);
}

type Judged = {readonly design: DesignAsWritten; readonly judgement: Judgement};

/** Whether a comparison of two designs finds nothing of these kinds worse in the second. */
export function isNoWorseIn(
	kinds: readonly DesignChange['kind'][],
	before: Judged,
	after: Judged,
): boolean {
	const sideOf = ({judgement, design}: Judged) => ({result: judgement, network: design.network});
	return listChanges(sideOf(before), sideOf(after), {kinds, direction: 'worse'}).length === 0;
}
