/**
 * Chooses and orders the result's `nextSteps`. The "tried" steps come from a repair plan, which a forecast has checked. Findings without a repair add
 * "untried" ones.
 */
import {difference, intersection, uniq} from 'es-toolkit/array';
import {describePairTakeover} from '../../../judge/advice/general/_pair-takeover.ts';
import {
	type Finding,
	rowsOfFinding,
	listOpenFindings,
	UNTESTED,
	leavesAnswerOpen,
} from '../../../judge/scoring/findings/read.ts';
import type {Judgement} from '../../../judge/scoring/judge.ts';
import {type NextStep, RECOMMENDED_MAX} from '../../../judge/scoring/next-steps.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {findPendingSplit} from '../plan/after-split.ts';
import type {RepairPlan} from '../plan/plan-repairs.ts';
import {needsManualStep, findTwoMsFinding} from '../effects/repair-outcome.ts';
import {groupBy} from '../../../core/group-by.ts';
import type {Result} from '../../../judge/scoring/result.types.ts';
import {asksForRoundTrip} from '../../../report/summary/steps.ts';
import {describeAfterNeeded, toNextSteps, withProvenRemovals} from './tried-steps.ts';
import {
	askBeforeBuying,
	describeUnplanned,
	findRepresentative,
	isWorthAStep,
	type Judged,
	type Need,
	untriedStep,
	type WithRemedies,
} from './untried-steps.ts';
import {findById} from '../../../core/named-items.ts';
import {REPAIRS, isRepairNamed} from '../../../judge/advice/_repair-names.ts';

/** Returns the needed steps and then the recommended ones. `plan` is `null` if nothing needs a repair, or the design is too large or too old to search. */
export function buildNextSteps(
	network: Network,
	judgement: WithRemedies,
	plan: RepairPlan | null,
): Pick<Result, 'nextSteps' | 'afterNeededSteps'> {
	const tried = (need: Need) =>
		plan?.[need].flatMap(repairStep => toNextSteps(repairStep, plan, judgement)) ?? [];
	const needed = withProvenRemovals(tried('needed'), judgement, plan);
	const recommended = tried('recommended');
	const covered = new Set([...needed, ...recommended].flatMap(({findings}) => findings));
	const others = judgement.findings.filter(
		({id, waitsFor}) => id !== UNTESTED && waitsFor === undefined && !covered.has(id),
	);
	// The commands of a takeover depend on the votes, which the other steps may change.
	const built =
		plan === null
			? {network, judgement}
			: {network: plan.final.design.network, judgement: plan.final.judgement};
	const untried = (need: Need, isWanted: (finding: Finding) => boolean) =>
		others.filter(isWanted).flatMap(finding => {
			const representative = findRepresentative(finding, others.filter(isWanted), built.judgement);
			return untriedStep({judgement, built}, representative, need).map(step => ({
				...step,
				...describeUnplanned(judgement.changesByFinding?.get(representative.id), step, plan),
				findings: [finding.id],
			}));
		});
	const split = findPendingSplit(judgement.findings, network);
	const isSplitStep = (finding: Finding, need: Need) =>
		finding === split?.finding && need === split.need;
	const untriedNeeded = untried(
		'needed',
		finding => finding.state === 'blocks' || isSplitStep(finding, 'needed'),
	);
	const untriedRecommended = untried('recommended', finding =>
		split === undefined ? isWorthAStep(finding, judgement) : isSplitStep(finding, 'recommended'),
	);
	const steps = withoutRepeats([
		...(plan === null ? [] : askBeforeBuying({network, judgement}, plan)),
		...(split === undefined
			? [...needed, ...untriedNeeded]
			: splitFirst([...needed, ...untriedNeeded], split.finding)),
		...chooseRecommended(untriedRecommended, recommended, judgement),
	]);
	return {
		nextSteps: withWorkaround(steps, {network, judgement}).map(step =>
			withAssumption(step, judgement),
		),
		...(plan !== null &&
			needed.length > 0 &&
			untriedNeeded.length === 0 &&
			describeAfterNeeded(judgement, plan, covered)),
	};
}

/** Puts the split of the cluster first, and marks the other needed steps as measures for the time until then. */
const splitFirst = (steps: readonly NextStep[], {id}: Finding): readonly NextStep[] => [
	...steps.filter(({reasonOf}) => reasonOf === id),
	...steps
		.filter(({reasonOf}) => reasonOf !== id)
		.map(step =>
			step.kind === 'question' ? step : {...step, text: `Until the cluster is split: ${step.text}`},
		),
];

/**
 * Chooses and orders the recommended steps: the questions that settle an answer, corrections of misconfigurations, free advice and other questions,
 * the other tried steps, and then the other advice. No tried step is dropped, since `advise` applies them all. Advice fills the remaining places,
 * first that on how to meet 2 ms, and then those questions.
 */
function chooseRecommended(
	advised: readonly NextStep[],
	tried: readonly NextStep[],
	judgement: Judgement,
): readonly NextStep[] {
	const miss = findTwoMsFinding(judgement);
	const isOfMiss = ({reasonOf}: NextStep): number => Number(reasonOf === miss?.id);
	const settlesAnswer = ({reasonOf, kind}: NextStep): boolean =>
		kind === 'question' &&
		judgement.findings.some(
			finding => finding.id === reasonOf && leavesAnswerOpen(finding, judgement),
		);
	const questions = advised
		.filter(settlesAnswer)
		.toSorted((a, b) => Number(asksForRoundTrip(b)) - Number(asksForRoundTrip(a)));
	const others = difference(advised, questions);
	const best = [...questions, ...others.toSorted((a, b) => Number(b.isFree) - Number(a.isFree))]
		.toSorted((a, b) => isOfMiss(b) - isOfMiss(a))
		.slice(0, Math.max(0, RECOMMENDED_MAX - tried.length));
	const chosen = intersection(others, best);
	const corrections = tried.filter(({change = ''}) => isRepairNamed(change, REPAIRS.correctSlip));
	return [
		...intersection(questions, best),
		...corrections,
		...chosen.filter(step => step.isFree),
		...difference(tried, corrections),
		...chosen.filter(step => !step.isFree),
	];
}

/** Adds the takeover by hand to the step that gives a pair its third vote, unless it is a step already. */
function withWorkaround(
	steps: readonly NextStep[],
	{network, judgement}: Judged,
): readonly NextStep[] {
	const workaround = judgement.findings.some(other => needsManualStep(other, judgement))
		? null
		: describePairTakeover(network);
	const lacksVotes = (other: Finding): boolean =>
		rowsOfFinding(other, judgement).some(({part, cause}) => part === 'node' && cause === 'votes');
	const finding = workaround === null ? undefined : listOpenFindings(judgement).find(lacksVotes);
	const voteStep =
		finding &&
		steps.find(({kind, findings}) => kind !== 'question' && findings.includes(finding.id));
	return steps.map(step =>
		step === voteStep && workaround !== null ? {...step, workaround} : step,
	);
}

/** Adds to a step what the design only assumes for the checks of the finding that is its reason. A question gets no such note. */
function withAssumption(step: NextStep, {findings, assumed}: Judgement): NextStep {
	const reason = findById(findings, step.reasonOf);
	const texts = assumed.flatMap(({text, checks = []}) =>
		checks.some(id => reason?.checks.includes(id) === true) ? text : [],
	);
	return texts.length === 0 || step.kind === 'question'
		? step
		: {...step, assumption: texts.join(' ')};
}

/** Several findings can ask for the same ping, or have the same advice. */
function withoutRepeats(steps: readonly NextStep[]): readonly NextStep[] {
	return [...groupBy(steps, ({change = '', text}) => `${change} ${text}`).values()].map(same => ({
		...same[0],
		findings: uniq(same.flatMap(({findings}) => findings)),
	}));
}
