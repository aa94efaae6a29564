/** Matches findings to the steps of the repair plan, so that a finding's remedy and the result's next steps name the same repair. */
import {type Finding, UNTESTED, isFatal} from '../../../judge/scoring/findings/read.ts';
import type {RepairPlan} from './plan-repairs.ts';
import {
	isGoodEnough,
	listRemainingFindings,
	makesSmaller,
	findCounterpartFinding,
} from '../effects/repair-outcome.ts';
import {type RepairSearch, type Variant, withChanges} from '../search/search.ts';
import type {RepairStep} from './repair-steps.ts';
import {isOfOnlySite} from '../effects/still-lost.ts';

/** Whether the step was made for this finding of the unchanged design. */
export const isMadeFor = ({finding, before}: RepairStep, original: Finding): boolean =>
	findCounterpartFinding(original, before.judgement)?.id === finding.id;

export const listChangesMadeFor = (finding: Finding, {needed, recommended}: RepairPlan) =>
	[...needed, ...recommended].flatMap(step => (isMadeFor(step, finding) ? step.proposals : []));

/** Whether the step was made for this finding of the unchanged design, or happens to remove it or to stop it from blocking. */
export function resolvesFinding(step: RepairStep, original: Finding): boolean {
	const counterpart =
		original.state === 'note' ? undefined : findCounterpartFinding(original, step.before.judgement);
	const rest =
		counterpart === undefined
			? [original]
			: listRemainingFindings(counterpart, step.after.judgement);
	const isUnblocked = counterpart !== undefined && isFatal(counterpart) && !rest.some(isFatal);
	return (
		original.id !== UNTESTED &&
		!isOfOnlySite(original, step.after) &&
		(isMadeFor(step, original) || rest.length === 0 || isUnblocked)
	);
}

/** Returns the design after the first step that resolves the finding. The earlier steps are included only if it does not work without them. */
export function findPlannedRepair(
	finding: Finding,
	{needed, recommended}: RepairPlan,
	search: RepairSearch,
): Variant | undefined {
	const resolving = [...needed, ...recommended].filter(candidate =>
		resolvesFinding(candidate, finding),
	);
	// One step may only change what a check finds, and leave it to a later step to remove that.
	const step = resolving.find(candidate => !isStillFound(finding, candidate.after)) ?? resolving[0];
	if (step === undefined || step.before.proposals.length === 0) {
		return step?.after;
	}
	const {judgement} = search.base;
	const counterpart = findCounterpartFinding(finding, judgement) ?? finding;
	const alone = withChanges(search, step.proposals);
	const works =
		alone !== undefined &&
		[isGoodEnough, makesSmaller].some(helps => helps(counterpart, judgement, alone.judgement));
	return works ? alone : step.after;
}

const isStillFound = ({id, state, failures}: Finding, {judgement}: Variant): boolean =>
	failures.length === 0 &&
	judgement.findings.some(other => other.id === id && other.state === state);
