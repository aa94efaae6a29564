/** The harm that repairs do on the way: failures that cost more, and risks that are new. Both judgements are forecasts, or both proofs. */
import {describeHigherCost} from '../../judge/impact/changes/index.ts';
import {type Row, severityOf} from '../../judge/impact/index.ts';
import {partsText} from '../../judge/impact/words/index.ts';
import {isUnformed} from '../../judge/scoring/answers/standing.ts';
import {type Finding, gistOf, isOfCheck} from '../../judge/scoring/findings/read.ts';
import type {Judgement} from '../../judge/scoring/judge.ts';
import {listWorse} from '../compare/changes.ts';
import {lostFailover} from './lost-failover.ts';

/** A failure's row afterwards, with the one before. */
export type ChangedRow = Row & {readonly old: Row};

export type Harm = {
	readonly failures: readonly ChangedRow[];
	readonly findings: readonly Finding[];
};

/**
 * `told` are the failures whose higher cost has its own words already. A cluster that does not start or form has nothing to
 * spoil: a repair only brings its other risks to light.
 */
export function harmBetween(before: Judgement, after: Judgement, told: readonly Row[]): Harm {
	if (isUnformed(before) || before.consequences.length === 0) {
		return {failures: [], findings: []};
	}
	const toldIds = new Set(told.map(({id}) => id));
	const failures = listWorse('failure', before, after).flatMap(({row, old}) =>
		old === undefined || toldIds.has(row.id) ? [] : {...row, old},
	);
	const costlier = new Set([...toldIds, ...failures.map(({id}) => id)]);
	const findings = listWorse('finding', before, after).flatMap(({finding, isNewHarm}) => {
		const isTold = !isOfCheck(finding) && finding.failures.some(id => costlier.has(id));
		return isNewHarm && !isTold ? finding : [];
	});
	return {failures, findings};
}

/** Whether repairs do harm that speaks against them. The failover that any second corosync link gives up does not. */
export function isHarmful(before: Judgement, after: Judgement): boolean {
	const lost = lostFailover(before, after);
	const {failures, findings} = harmBetween(
		before,
		after,
		lost?.isOfCables === true ? lost.rows : [],
	);
	return failures.length + findings.length > 0;
}

/** Words the harm as a drawback, or returns `null` if there is none. */
export function harmText({failures, findings}: Harm, after: Judgement): string | null {
	const [worst] = failures.toSorted((a, b) => severityOf(b) - severityOf(a));
	const sentences = [
		worst &&
			`A failure of ${partsText(failures, after.consequences)} then costs more: ${describeHigherCost(worst.old, worst)}.`,
		...findings.map(finding => `New risk: ${gistOf(finding, after)}`),
	];
	return sentences.filter(Boolean).join(' ') || null;
}
