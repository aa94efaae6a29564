/** What a step costs besides money: its change's own drawback, the harm that the forecast or the simulator finds, and what stays lost. */
import type {Proposal} from '../../../judge/advice/_change.ts';
import type {NextStep} from '../../../judge/scoring/next-steps.ts';
import {type ChangedRow, describeRepairHarm} from '../effects/harm.ts';
import {findNewHarm, keepHarmOf} from './own-harm.ts';
import {findLostFailover} from '../effects/lost-failover.ts';
import type {RepairPlan} from '../plan/plan-repairs.ts';
import type {RepairStep} from '../plan/repair-steps.ts';
import type {Finding} from '../../../judge/scoring/findings/read.ts';
import {raisesDowntime, describeDowntimeRise} from '../search/benefit.ts';
import {isFree} from '../search/effort.ts';
import {resolvesFinding} from '../plan/planned-repair.ts';
import {listStillLost, describeStillLost} from '../effects/still-lost.ts';
import {joinSentences} from '../../../judge/checks/_sentences.ts';
import {hasId} from '../../../core/named-items.ts';

/**
 * Returns the drawbacks of one change of a repair step. A failover that is given up, and a failure that still takes guests, belong to
 * the change after which the forecast first shows them. So does any other harm.
 */
export function describeStepDrawbacks(
	proposal: Proposal,
	repairStep: RepairStep,
	plan: RepairPlan,
): Pick<NextStep, 'drawback' | 'briefDrawback' | 'stillLost' | 'newRisks'> {
	const {proposals, before, between} = repairStep;
	const {weakens} = proposal;
	const isFirstWith = (shows: (change: BeforeAndAfter) => boolean): boolean =>
		proposal ===
		proposals.at(between.findIndex(after => after !== undefined && shows({before, after})));
	const isNeeded = plan.needed.includes(repairStep);
	const end = isNeeded ? plan.unblocked : repairStep.after;
	const lostByStep = findLostFailoverIn(repairStep, end);
	const lost =
		lostByStep && isFirstWith(change => findLostFailoverIn(change) !== null) ? lostByStep : null;
	const rows = (isNeeded ? neededStillLost(repairStep, plan) : stillLostIn(repairStep))
		.filter(row => isClaimed(row, repairStep))
		.filter(row => isFirstWith(change => hasId(stillLostIn(change), row.id)));
	const left = describeStillLost(rows, end.judgement);
	const {text: harm, newRisks} = describeOtherHarm(proposal, repairStep, plan);
	return {
		drawback: joinSentences(weakens, left, lost?.text, harm) || null,
		...(lost?.isOfCables === true && {briefDrawback: joinSentences(weakens, left, harm) || null}),
		...(newRisks.length > 0 && {newRisks}),
		...(rows.length > 0 && {stillLost: rows.map(({id}) => id)}),
	};
}

function describeOtherHarm(proposal: Proposal, repairStep: RepairStep, plan: RepairPlan) {
	const {harm, after} = findOwnHarm(proposal, repairStep, plan);
	const isLast = proposal === repairStep.proposals.at(-1);
	const downtime =
		isLast && addsDowntime(repairStep, plan) ? describeDowntimeRise(repairStep) : null;
	return {
		text: joinSentences(describeRepairHarm(harm, after), downtime),
		newRisks: harm.findings.map(({id}) => id),
	};
}

/** Whether a purchase raises the downtime, and no other needed step makes up for that. */
const addsDowntime = (repairStep: RepairStep, {needed, unblocked}: RepairPlan): boolean =>
	!isFree(repairStep) &&
	raisesDowntime(repairStep.before, repairStep.after) &&
	(!needed.includes(repairStep) || raisesDowntime((needed[0] ?? repairStep).before, unblocked));

/**
 * Whether the step could be taken for this failure's repair. A step against load that happens to keep quorum in an allowed failure could not, so it need
 * not say what is still lost there.
 */
const isClaimed = ({id, old}: ChangedRow, repairStep: RepairStep): boolean =>
	old.status === 'violated' ||
	repairStep.before.judgement.findings.some(
		finding => finding.failures.includes(id) && resolvesFinding(repairStep, finding),
	);

type BeforeAndAfter = Pick<RepairStep, 'before' | 'after'>;

/** The drawback of the changes that lead from `before` to `after`. With `isRestDescribed`, its remedy already says what is left of the risk. */
export const describeRepairDrawback = (
	change: BeforeAndAfter,
	isRestDescribed: boolean,
): string | null =>
	joinSentences(
		...change.after.proposals.map(
			({id, weakens}) => !hasId(change.before.proposals, id) && weakens,
		),
		isRestDescribed ? null : describeStillLost(stillLostIn(change), change.after.judgement),
		findLostFailoverIn(change)?.text,
		describeHarmIn(change),
	) || null;

/** A finding whose repair includes next steps gets their drawbacks, which may come from a simulation, before that of its other changes. */
export function withStepsDrawback(finding: Finding, steps: readonly NextStep[]): Finding {
	const repairSteps = steps.filter(({change = ''}) => finding.repair?.includes(change) === true);
	const drawback = joinSentences(...repairSteps.map(step => step.drawback), finding.drawback);
	return drawback === '' ? finding : {...finding, drawback};
}

/** Returns the failover that a step gives up, unless the design `end`, after the later steps, has it again. */
const findLostFailoverIn = ({before, after}: BeforeAndAfter, end = after) =>
	findLostFailover(before.judgement, after.judgement) &&
	findLostFailover(before.judgement, end.judgement);

const stillLostIn = ({before, after}: BeforeAndAfter) =>
	listStillLost(before.judgement, after.judgement);

/**
 * Returns this step's share of the failures in which guests are still lost after all needed steps. Each belongs to the first step that improves it, or
 * else to the last step, since `findIndex` then gives -1.
 */
function neededStillLost(repairStep: RepairStep, {needed, unblocked, proof}: RepairPlan) {
	const {before} = needed[0] ?? repairStep;
	const rows = proof
		? listStillLost(proof.before, proof.after)
		: stillLostIn({before, after: unblocked});
	const rowsByStep = rows.length === 0 ? [] : needed.map(({after}) => stillLostIn({before, after}));
	return rows.filter(
		({id}) => repairStep === needed.at(rowsByStep.findIndex(stepRows => hasId(stepRows, id))),
	);
}

function describeHarmIn(change: BeforeAndAfter): string | null {
	const [before, after] = [change.before.judgement, change.after.judgement];
	return describeRepairHarm(
		findNewHarm(before, after, findLostFailoverIn(change)?.rows ?? []),
		after,
	);
}

/** The needed steps are all taken, so only the harm that is left after the last of them counts. Findings that still block are reported elsewhere. */
function findOwnHarm(
	proposal: Proposal,
	repairStep: RepairStep,
	{needed, unblocked, proof}: RepairPlan,
) {
	const isNeeded = needed.includes(repairStep);
	const [steps, end] = isNeeded ? [needed, unblocked] : [[repairStep], repairStep.after];
	const forecast = {before: (steps[0] ?? repairStep).before.judgement, after: end.judgement};
	const {before, after} = (isNeeded ? proof : undefined) ?? forecast;
	const describedRows = steps.flatMap(step => findLostFailoverIn(step, end)?.rows ?? []);
	const {failures, findings} = findNewHarm(before, after, describedRows);
	const whole = {failures, findings: findings.filter(({state}) => !isNeeded || state !== 'blocks')};
	return {harm: keepHarmOf(proposal, whole, {steps, describedRows}), after};
}
