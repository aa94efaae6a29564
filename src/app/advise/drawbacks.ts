/** What a step costs besides money: its change's own drawback, the harm that the forecast or the simulator finds, and what stays lost. */
import type {Proposal} from '../../judge/advice/_change.ts';
import type {Judgement} from '../../judge/scoring/judge.ts';
import type {NextStep} from '../../judge/scoring/next-steps.ts';
import {type ChangedRow, type Harm, harmBetween, harmText} from './harm.ts';
import {lostFailover} from './lost-failover.ts';
import type {RepairPlan} from './plan-repairs.ts';
import type {Stage} from './stages.ts';
import type {Finding} from '../../judge/scoring/findings/read.ts';
import {raisesDowntime, risenDowntimeText} from './benefit.ts';
import {isFree} from './effort.ts';
import {lifts} from './planned-repair.ts';
import {stillLost, stillLostText} from './still-lost.ts';

/** The last change of a stage stands for the harm of the whole stage. */
export function drawbacksOf(
	proposal: Proposal,
	stage: Stage,
	plan: RepairPlan,
): Pick<NextStep, 'drawback' | 'briefDrawback' | 'stillLost' | 'newRisks'> {
	const {weakens} = proposal;
	if (proposal !== stage.proposals.at(-1)) {
		return {drawback: weakens};
	}
	const isNeeded = plan.needed.includes(stage);
	const end = isNeeded ? plan.unblocked : stage.after;
	const lost = lostIn(stage, end);
	const {text: harm, newRisks} = isNeeded ? neededHarm(stage, plan) : harmIn(stage);
	const rows = (isNeeded ? neededStillLost(stage, plan) : stillLostIn(stage)).filter(row =>
		isClaimed(row, stage),
	);
	const left = stillLostText(rows, end.judgement);
	const downtime = isDearer(stage, plan) ? risenDowntimeText(stage) : null;
	return {
		drawback: sentences(weakens, left, lost?.text, harm, downtime),
		...(lost?.isOfCables === true && {briefDrawback: sentences(weakens, left, harm, downtime)}),
		...(newRisks.length > 0 && {newRisks}),
		...(rows.length > 0 && {stillLost: rows.map(({id}) => id)}),
	};
}

/** Whether a purchase raises the downtime, and no other needed step makes up for that. */
const isDearer = (stage: Stage, {needed, unblocked}: RepairPlan): boolean =>
	!isFree(stage) &&
	raisesDowntime(stage.before, stage.after) &&
	(!needed.includes(stage) || raisesDowntime((needed[0] ?? stage).before, unblocked));

/** A step against load may keep quorum in some failure on the way. Nobody takes it for that failure's cure. */
const isClaimed = ({id, old}: ChangedRow, stage: Stage): boolean =>
	old.status === 'violated' ||
	stage.before.judgement.findings.some(one => one.failures.includes(id) && lifts(stage, one));

type Change = Pick<Stage, 'before' | 'after'>;

/** The drawback of a finding's repair that is no step. `isRestTold`: its remedy says already what is left of the risk. */
export const repairDrawback = (change: Change, isRestTold: boolean): string | null =>
	sentences(
		...change.after.proposals.map(({weakens}) => weakens),
		isRestTold ? null : stillLostText(stillLostIn(change), change.after.judgement),
		lostIn(change)?.text,
		harmIn(change).text,
	);

/** A finding whose repair consists of steps has their drawbacks, which may rest on a proof. */
export function withStepsDrawback(finding: Finding, steps: readonly NextStep[]): Finding {
	const own = steps.filter(({change = ''}) => finding.repair?.includes(change) === true);
	const drawback = sentences(...own.map(step => step.drawback));
	return drawback === null || finding.drawback !== undefined ? finding : {...finding, drawback};
}

const sentences = (...texts: readonly (string | null | undefined)[]): string | null =>
	texts.filter(Boolean).join(' ') || null;

/** A failover that is back by the `end` of the steps is not lost. */
const lostIn = ({before, after}: Change, end = after) =>
	lostFailover(before.judgement, after.judgement) && lostFailover(before.judgement, end.judgement);

const stillLostIn = ({before, after}: Change) => stillLost(before.judgement, after.judgement);

/** What is still lost after all needed steps goes to the first one that eases the failure, or else to the last. */
function neededStillLost(stage: Stage, {needed, unblocked, proof}: RepairPlan) {
	const {before} = needed[0] ?? stage;
	const rows = proof
		? stillLost(proof.before, proof.after)
		: stillLostIn({before, after: unblocked});
	const eased = rows.length === 0 ? [] : needed.map(({after}) => stillLostIn({before, after}));
	return rows.filter(
		({id}) => stage === needed.at(eased.findIndex(own => own.some(row => row.id === id))),
	);
}

const describeHarm = (harm: Harm, after: Judgement) => ({
	text: harmText(harm, after),
	newRisks: harm.findings.map(({id}) => id),
});

function harmIn(stage: Change) {
	const {before, after} = stage;
	const harm = harmBetween(before.judgement, after.judgement, lostIn(stage)?.rows ?? []);
	return describeHarm(harm, after.judgement);
}

/**
 * The needed steps are all taken, so only the harm that is left after the last one counts. It goes to the stage after which the
 * forecast first has it, or else to the last. What still blocks is told after the steps.
 */
function neededHarm(stage: Stage, {needed, unblocked, proof}: RepairPlan) {
	const forecast = (needed[0] ?? stage).before.judgement;
	const {before, after} = proof ?? {before: forecast, after: unblocked.judgement};
	const told = needed.flatMap(one => lostIn(one, unblocked)?.rows ?? []);
	const {failures, findings} = harmBetween(before, after, told);
	const earlier = failures.length + findings.length === 0 ? [] : needed.slice(0, -1);
	const harms = earlier.map(one => harmBetween(forecast, one.after.judgement, told));
	const isOwn = (kind: keyof Harm, id: string): boolean =>
		stage === needed.at(harms.findIndex(harm => harm[kind].some(one => one.id === id)));
	const own = {
		failures: failures.filter(({id}) => isOwn('failures', id)),
		findings: findings.filter(({id, state}) => state !== 'blocks' && isOwn('findings', id)),
	};
	return describeHarm(own, after);
}
