/** A slip is corrected, and not built around: where one node differs from the others, the plan first makes it like them. */
import {NO_PROBLEM} from '../../judge/advice/_problems.ts';
import {proposalsOf} from '../../judge/advice/index.ts';
import {correctSlip} from '../../judge/advice/slips/correct-slip.ts';
import {brokenRoutes} from '../../judge/checks/_broken-routes.ts';
import {missingPathCount} from '../../judge/checks/_needed-paths.ts';
import {isFatal} from '../../judge/scoring/findings/draft.ts';
import {type Finding, toActOn} from '../../judge/scoring/findings/read.ts';
import {scoreGain} from '../../judge/scoring/score.ts';
import {isGoodEnough, leftOf} from './repair-outcome.ts';
import {type Search, type Variant, withChanges} from './search.ts';
import {type Stage, stageOf} from './stages.ts';

/** Returns up to `countMax` corrections, each of which removes one of the findings that `findingsOf` selects. */
export function slipStages(
	search: Search,
	countMax: number,
	findingsOf = ({judgement}: Variant): readonly Finding[] => toActOn(judgement),
): readonly Stage[] {
	const stages: Stage[] = [];
	while (stages.length < countMax) {
		const before = stages.at(-1)?.after ?? search.base;
		const stage = bestCorrection(search, before, findingsOf(before));
		if (stage === undefined) {
			break;
		}
		stages.push(stage);
	}
	return stages;
}

/** Either node of a pair may be the odd one, and two slips may hide a swap, so the best outcome decides. */
function bestCorrection(
	search: Search,
	before: Variant,
	findings: readonly Finding[],
): Stage | undefined {
	const proposals =
		findings.length === 0 ? [] : proposalsOf(correctSlip, before.design, NO_PROBLEM);
	const stages = proposals.flatMap(proposal => {
		const after = withChanges(search, [...before.proposals, proposal]);
		const finding = after && findings.find(one => isCorrected(one, before, after));
		return after && finding ? stageOf(search, finding, [before, after]) : [];
	});
	return stages.toSorted(
		({after: a}, {after: b}) => missingIn(a) - missingIn(b) || scoreGain(a.judgement, b.judgement),
	)[0];
}

/** A missing path hides what failures would cost. So a blocker that shows once the path is back is not the correction's fault. */
const isCorrected = (finding: Finding, before: Variant, after: Variant): boolean =>
	isGoodEnough(finding, before.judgement, after.judgement) ||
	(isFatal(finding) &&
		!leftOf(finding, after.judgement).some(isFatal) &&
		missingIn(after) < missingIn(before));

const missingIn = ({design}: Variant): number =>
	missingPathCount(design.network) + brokenRoutes(design.network).length;
