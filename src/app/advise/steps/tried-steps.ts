/** Words the steps of a repair plan, with one entry for each change, and says where the needed ones end. */
import {listBeyondHardware, sumPurchases} from '../../../judge/advice/_purchase.ts';
import {listPurchases} from '../../../judge/advice/_proposal.ts';
import {isLatencyUnknown} from '../../../judge/scoring/answers/state-and-mark.ts';
import {
	type Finding,
	listBlockers,
	listOpenFindings,
	listRisksToDecide,
	mainText,
	missesTwoMs,
	isFatal,
	isGap,
} from '../../../judge/scoring/findings/read.ts';
import type {Judgement} from '../../../judge/scoring/judge.ts';
import type {NextStep} from '../../../judge/scoring/next-steps.ts';
import {describeReason} from '../../../report/summary/risk-words.ts';
import {isFree} from '../search/effort.ts';
import type {RepairPlan} from '../plan/plan-repairs.ts';
import {isMadeFor, resolvesFinding} from '../plan/planned-repair.ts';
import type {RepairStep} from '../plan/repair-steps.ts';
import {
	isGone,
	isStillTrue,
	listLiftedBlockers,
	listRemainingFindings,
	listSideEffects,
} from '../effects/repair-outcome.ts';
import {describeStepDrawbacks} from './drawbacks.ts';
import {hardwareOf} from '../../../report/summary/hardware.ts';
import {listLargeOutages} from '../../../report/summary/large-outages.ts';
import type {Variant} from '../search/search.ts';
import {isSameJson} from '../../../core/merge-patch.ts';
import {findById, hasId} from '../../../core/named-items.ts';

export function toNextSteps(
	repairStep: RepairStep,
	plan: RepairPlan,
	judgement: Judgement,
): readonly NextStep[] {
	const need = plan.needed.includes(repairStep) ? 'needed' : 'recommended';
	const {finding, proposals, before} = repairStep;
	// A gap keeps its question, whose answer may make the repair needless.
	const resolved = judgement.findings.filter(
		other => !isGap(other) && resolvesFinding(repairStep, other),
	);
	const shown = resolved.find(other => isMadeFor(repairStep, other));
	const reason =
		shown === undefined
			? {why: describeReason(finding, before.judgement), reasonOf: null, laterRisk: finding.id}
			: {why: describeReason(shown, judgement), reasonOf: shown.id};
	const isRemovedBy = (index: number, target: Finding): boolean =>
		[...repairStep.between, repairStep.after].findIndex(
			next =>
				next !== undefined &&
				isGone(target, next.judgement) &&
				!isStillTrue(target, judgement, next.judgement),
		) === index;
	// A finding that the step resolves on the way may need only some of its changes.
	const isNeededBy = (change: string, {repair = []}: Finding): boolean =>
		repair.includes(change) || proposals.every(({id}) => !repair.includes(id));
	const steps = proposals.map((proposal, index): NextStep => ({
		need,
		text: proposal.title,
		summary: proposal.summary,
		...(sideEffectReason(repairStep, index) ?? reason),
		...listPurchases([proposal]),
		isFree: isFree({proposals: [proposal]}),
		...describeStepDrawbacks(proposal, repairStep, plan),
		findings: resolved
			.filter(
				other => other === shown || isNeededBy(proposal.id, other) || isRemovedBy(index, other),
			)
			.map(({id}) => id),
		removes: resolved.filter(other => isRemovedBy(index, other)).map(({id}) => id),
		kind: 'repair',
		change: proposal.id,
	}));
	return steps.map(step => withHelpedFailures(step, [repairStep], judgement));
}

/** Lists those of a finding's failures whose forecast is altered by this change of one of the repair steps. */
function listChangedFailures(
	{failures}: Finding,
	{change}: NextStep,
	repairSteps: readonly RepairStep[],
): readonly string[] {
	const [before, after] = repairSteps.flatMap(step => {
		const index = step.proposals.findIndex(({id}) => id === change);
		return index === -1 ? [] : [step.before, ...step.between, step.after].slice(index, index + 2);
	});
	const outcomeIn = ({judgement}: Variant, id: string) =>
		findById(judgement.consequences, id)?.outcome;
	return before === undefined || after === undefined
		? []
		: failures.filter(id => !isSameJson(outcomeIn(before, id), outcomeIn(after, id)));
}

function withHelpedFailures(
	step: NextStep,
	repairSteps: readonly RepairStep[],
	{findings}: Judgement,
): NextStep {
	const helpsIf = findings
		.filter(({id}) => step.findings.includes(id))
		.flatMap(finding => listChangedFailures(finding, step, repairSteps));
	return helpsIf.length === 0 ? step : {...step, helpsIf};
}

/** A further change of a repair may only undo a side effect of those before it. That is then its reason. */
function sideEffectReason(
	{finding, before, between, after}: RepairStep,
	index: number,
): Pick<NextStep, 'why' | 'reasonOf' | 'laterRisk'> | null {
	const {judgement} = between[index - 1] ?? {};
	if (
		judgement === undefined ||
		listRemainingFindings(finding, judgement).some(({cause}) => cause === finding.cause)
	) {
		return null;
	}
	const harms = listSideEffects(before.judgement, judgement);
	const next = (between[index] ?? after).judgement;
	const harm =
		harms.find(effect => !hasId(listRemainingFindings(effect, next), effect.id)) ?? harms[0];
	return harm === undefined
		? null
		: {why: describeReason(harm, judgement), reasonOf: null, laterRisk: harm.id};
}

/**
 * The forecast does not know a blocker that only runs show. If the simulation of the needed steps no longer has it, the credit goes to the last step
 * that changes one of its failures, or else to the last of all.
 */
export function withProvenRemovals(
	needed: readonly NextStep[],
	judgement: Judgement,
	plan: RepairPlan | null,
): readonly NextStep[] {
	if (plan?.proof === undefined) {
		return needed;
	}
	const removed = listLiftedBlockers(judgement, plan.proof.after).filter(({id}) =>
		needed.every(({findings}) => !findings.includes(id)),
	);
	const removerOf = (finding: Finding) =>
		needed.findLast(step => listChangedFailures(finding, step, plan.needed).length > 0) ??
		needed.at(-1);
	return needed.map(step => {
		const credited = removed.filter(finding => removerOf(finding) === step).map(({id}) => id);
		return withHelpedFailures(
			{...step, findings: [...step.findings, ...credited]},
			plan.needed,
			judgement,
		);
	});
}

export function describeAfterNeeded(
	judgement: Judgement,
	{unblocked, proof}: RepairPlan,
	covered: ReadonlySet<string>,
): Pick<Judgement, 'afterNeededSteps'> {
	const after = proof?.after ?? unblocked.judgement;

	const unrepaired = listBlockers(judgement).find(({id}) => !covered.has(id));
	// That nothing was run blocks a proof, but no forecast.
	const open = [...listOpenFindings(after), ...(proof === undefined ? [] : after.findings)];
	const blocker = unrepaired ?? open.find(({state}) => state === 'blocks');
	return {
		afterNeededSteps: {
			blocker: blocker === undefined ? null : mainText(blocker, unrepaired ? judgement : after),
			...(blocker !== undefined && !isFatal(blocker) && {isUncertain: true}),
			risks: listRisksToDecide(after).length,
			hardware: hardwareOf(unblocked.design.network),
			...describeBeyondHardware(unblocked),
			outagesLeft: listLargeOutages(after),
			...(missesTwoMs(after) && {missesTwoMs: true}),
			...(isLatencyUnknown(after) && {isLatencyUnknown: true}),
			evidence: proof === undefined ? 'static' : 'simulated',
		},
	};
}

function describeBeyondHardware({proposals}: RepairPlan['unblocked']) {
	const beyondHardware = listBeyondHardware(sumPurchases(proposals.map(({purchase}) => purchase)));
	return beyondHardware.length === 0 ? {} : {beyondHardware};
}
