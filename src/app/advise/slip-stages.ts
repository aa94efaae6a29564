/**
 * Corrects misconfigurations before any other repair, so that nothing is bought to work around one. A misconfiguration is a setting in which one node
 * differs from the others, such as its MTU. The correction makes the node like the others.
 */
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
	const steps: Stage[] = [];
	while (steps.length < countMax) {
		const before = steps.at(-1)?.after ?? search.base;
		const step = findBestCorrection(search, before, findingsOf(before));
		if (step === undefined) {
			break;
		}
		steps.push(step);
	}
	return steps;
}

/**
 * Tries each possible correction, since either of two nodes may be the wrong one, and two mistakes may really be one swap. The one that leaves the
 * fewest missing paths wins, and then the best score.
 */
function findBestCorrection(
	search: Search,
	before: Variant,
	findings: readonly Finding[],
): Stage | undefined {
	const proposals =
		findings.length === 0 ? [] : proposalsOf(correctSlip, before.design, NO_PROBLEM);
	const steps = proposals.flatMap(proposal => {
		const after = withChanges(search, [...before.proposals, proposal]);
		const finding = after && findings.find(candidate => isCorrected(candidate, before, after));
		return after && finding ? stageOf(search, finding, [before, after]) : [];
	});
	return steps.toSorted(
		({after: a}, {after: b}) =>
			countMissingPaths(a) - countMissingPaths(b) || scoreGain(a.judgement, b.judgement),
	)[0];
}

/**
 * While a path is missing, the forecast cannot see what failures on it would cost. So a correction that restores a path counts even if a new blocker
 * then shows.
 */
const isCorrected = (finding: Finding, before: Variant, after: Variant): boolean =>
	isGoodEnough(finding, before.judgement, after.judgement) ||
	(isFatal(finding) &&
		!leftOf(finding, after.judgement).some(isFatal) &&
		countMissingPaths(after) < countMissingPaths(before));

const countMissingPaths = ({design}: Variant): number =>
	missingPathCount(design.network) + brokenRoutes(design.network).length;
