/**
 * Corrects misconfigurations before any other repair, so that nothing is bought to work around one. A misconfiguration is a setting in which one node
 * differs from the others, such as its MTU. The correction makes the node like the others.
 */
import {NO_PROBLEM} from '../../../judge/advice/_problems.ts';
import {proposalsOf} from '../../../judge/advice/index.ts';
import {correctMisconfiguration} from '../../../judge/advice/misconfigurations/correct-slip.ts';
import {listBrokenRoutes} from '../../../judge/checks/_broken-routes.ts';
import {missingPathCount} from '../../../judge/checks/_needed-paths.ts';
import {type Finding, listOpenFindings, isFatal} from '../../../judge/scoring/findings/read.ts';
import {compareRisks} from '../../../judge/scoring/score.ts';
import {isGoodEnough, isStillFatal} from '../effects/repair-outcome.ts';
import {type RepairSearch, type Variant, withChanges} from '../search/search.ts';
import {endOf, makeRepairStep, type RepairStep} from './repair-steps.ts';

/** Returns up to `countMax` corrections, each of which removes one of the findings that `findingsOf` selects. */
export function findCorrectionSteps(
	search: RepairSearch,
	countMax: number,
	findingsOf = ({judgement}: Variant): readonly Finding[] => listOpenFindings(judgement),
): readonly RepairStep[] {
	const steps: RepairStep[] = [];
	while (steps.length < countMax) {
		const before = endOf(search, steps);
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
	search: RepairSearch,
	before: Variant,
	findings: readonly Finding[],
): RepairStep | undefined {
	// Corrections are found from the design alone, so the problem that other repairs start from is left empty (`NO_PROBLEM`).
	const proposals =
		findings.length === 0 ? [] : proposalsOf(correctMisconfiguration, before.design, NO_PROBLEM);
	const steps = proposals.flatMap(proposal => {
		const after = withChanges(search, [...before.proposals, proposal]);
		const finding = after && findings.find(candidate => isCorrected(candidate, before, after));
		return after && finding ? makeRepairStep(search, finding, [before, after]) : [];
	});
	return steps.toSorted(
		({after: a}, {after: b}) =>
			countMissingPaths(a) - countMissingPaths(b) || compareRisks(a.judgement, b.judgement),
	)[0];
}

/**
 * Whether the finding needs no further repair (`isGoodEnough`), which for a blocker also demands that nothing new blocks. While a path is missing,
 * the forecast cannot see what failures on it would cost. So a correction that restores a path counts even if a new blocker then shows.
 */
const isCorrected = (finding: Finding, before: Variant, after: Variant): boolean =>
	isGoodEnough(finding, before.judgement, after.judgement) ||
	(isFatal(finding) &&
		!isStillFatal(finding, after.judgement) &&
		countMissingPaths(after) < countMissingPaths(before));

const countMissingPaths = ({design}: Variant): number =>
	missingPathCount(design.network) + listBrokenRoutes(design.network).length;
