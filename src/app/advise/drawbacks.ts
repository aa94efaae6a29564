/** What a step costs besides money: its change's own drawback, and the harm that the forecast or the simulator finds. */
import type {Proposal} from '../../judge/advice/_change.ts';
import type {NextStep} from '../../judge/scoring/next-steps.ts';
import {type Harm, harmBetween, harmText} from './harm.ts';
import {lostFailover} from './lost-failover.ts';
import type {RepairPlan} from './plan-repairs.ts';
import type {Stage} from './stages.ts';

/** The last change of a stage stands for the harm of the whole stage. */
export function drawbacksOf(
	proposal: Proposal,
	stage: Stage,
	plan: RepairPlan,
): Pick<NextStep, 'drawback' | 'briefDrawback'> {
	const {weakens} = proposal;
	if (proposal !== stage.proposals.at(-1)) {
		return {drawback: weakens};
	}
	const lost = lostIn(stage);
	const harm = plan.needed.includes(stage) ? neededHarm(stage, plan) : recommendedHarm(stage);
	return {
		drawback: sentences(weakens, lost?.text, harm),
		...(lost?.isOfCables === true && {briefDrawback: sentences(weakens, harm)}),
	};
}

const sentences = (...texts: readonly (string | null | undefined)[]): string | null =>
	texts.filter(Boolean).join(' ') || null;

const lostIn = ({before, after}: Stage) => lostFailover(before.judgement, after.judgement);

function recommendedHarm(stage: Stage): string | null {
	const {before, after} = stage;
	const harm = harmBetween(before.judgement, after.judgement, lostIn(stage)?.rows ?? []);
	return harmText(harm, after.judgement);
}

/**
 * The needed steps are all taken, so only the harm that is left after the last one counts. It goes to the stage after which the
 * forecast first has it, or else to the last. What still blocks is told after the steps.
 */
function neededHarm(stage: Stage, {needed, unblocked, proof}: RepairPlan): string | null {
	const forecast = (needed[0] ?? stage).before.judgement;
	const {before, after} = proof ?? {before: forecast, after: unblocked.judgement};
	const told = needed.flatMap(one => lostIn(one)?.rows ?? []);
	const {failures, findings} = harmBetween(before, after, told);
	const earlier = failures.length + findings.length === 0 ? [] : needed.slice(0, -1);
	const harms = earlier.map(one => harmBetween(forecast, one.after.judgement, told));
	const isOwn = (kind: keyof Harm, id: string): boolean =>
		stage === needed.at(harms.findIndex(harm => harm[kind].some(one => one.id === id)));
	const own = {
		failures: failures.filter(({id}) => isOwn('failures', id)),
		findings: findings.filter(({id, state}) => state !== 'blocks' && isOwn('findings', id)),
	};
	return harmText(own, after);
}
