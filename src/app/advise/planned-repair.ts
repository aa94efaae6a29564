/** A finding that a step lifts has that step as its repair, so that a result has one plan. */
import {isFatal} from '../../judge/scoring/findings/draft.ts';
import {type Finding, UNTESTED} from '../../judge/scoring/findings/read.ts';
import type {RepairPlan} from './plan-repairs.ts';
import {isGoodEnough, leftOf, makesSmaller, twinOf} from './repair-outcome.ts';
import {type Search, type Variant, withChanges} from './search.ts';
import type {Stage} from './stages.ts';
import {isOfOnlySite} from './still-lost.ts';

/** Whether the stage was made for this finding of the unchanged design. */
export const isMadeFor = ({finding, before}: Stage, one: Finding): boolean =>
	twinOf(one, before.judgement)?.id === finding.id;

/** Whether the stage was made for this finding, or removes or unblocks it on the way. */
export function lifts(stage: Stage, one: Finding): boolean {
	const twin = one.state === 'note' ? undefined : twinOf(one, stage.before.judgement);
	const rest = twin === undefined ? [one] : leftOf(twin, stage.after.judgement);
	const isEased = twin !== undefined && isFatal(twin) && !rest.some(isFatal);
	return (
		one.id !== UNTESTED &&
		!isOfOnlySite(one, stage.after) &&
		(isMadeFor(stage, one) || rest.length === 0 || isEased)
	);
}

/** Returns the design after the first stage that lifts the finding. The stages before it are made only if it does not work without them. */
export function plannedRepair(
	finding: Finding,
	{needed, recommended}: RepairPlan,
	search: Search,
): Variant | undefined {
	const lifting = [...needed, ...recommended].filter(one => lifts(one, finding));
	// One step may only change what a check finds, and leave it to a later step to remove that.
	const stage = lifting.find(one => !isStillFound(finding, one.after)) ?? lifting[0];
	if (stage === undefined || stage.before.proposals.length === 0) {
		return stage?.after;
	}
	const {judgement} = search.base;
	const twin = twinOf(finding, judgement) ?? finding;
	const alone = withChanges(search, stage.proposals);
	const works =
		alone !== undefined &&
		[isGoodEnough, makesSmaller].some(helps => helps(twin, judgement, alone.judgement));
	return works ? alone : stage.after;
}

const isStillFound = ({id, state, failures}: Finding, {judgement}: Variant): boolean =>
	failures.length === 0 && judgement.findings.some(one => one.id === id && one.state === state);
