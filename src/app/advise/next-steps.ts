/**
 * Writes a repair plan as the result's `nextSteps`, with one entry for each change. These are the "tried" steps, which a forecast has checked. Findings
 * without a repair add "untried" steps: open questions, and advice that no forecast can try.
 */
import {formerIdsOf, type Proposal} from '../../judge/advice/_change.ts';
import {describeManualTakeover} from '../../judge/advice/general/_general-advice.ts';
import {describePairTakeover} from '../../judge/advice/general/_pair-takeover.ts';
import {listPurchases} from '../../judge/advice/_proposal.ts';
import {correctMisconfiguration} from '../../judge/advice/misconfigurations/correct-slip.ts';
import {adviceForTwoMs} from '../../judge/checks/latency/_speed-advice.ts';
import {isLatencyUnknown} from '../../judge/scoring/answers/state-and-mark.ts';
import {isFatal} from '../../judge/scoring/findings/draft.ts';
import {hasCheck} from '../../model/network/check-ids.ts';
import {
	type Finding,
	gistOf,
	mainText,
	missesTwoMs,
	rowsOfFinding,
	listOpenFindings,
	UNTESTED,
} from '../../judge/scoring/findings/read.ts';
import {adviceIn} from '../../judge/scoring/findings/untried.ts';
import type {Judgement} from '../../judge/scoring/judge.ts';
import {type NextStep, NOT_SIMULATED, RECOMMENDED_MAX} from '../../judge/scoring/next-steps.ts';
import type {Network} from '../../model/network/network.types.ts';
import {findPendingSplit} from './after-split.ts';
import {isFree} from './effort.ts';
import type {RepairPlan} from './plan-repairs.ts';
import {isMadeFor, resolvesFinding} from './planned-repair.ts';
import type {RepairStep} from './repair-steps.ts';
import {
	isGone,
	isStillTrue,
	listRemainingFindings,
	needsManualStep,
	listSideEffects,
	findCounterpartFinding,
	findTwoMsFinding,
	leavesAnswerOpen,
} from './repair-outcome.ts';
import {groupBy} from '../../core/group-by.ts';
import {isGuess} from '../../report/summary/findings.ts';
import {readOutcomeFlags} from '../../judge/checks/_flags.ts';
import {describeStepDrawbacks} from './drawbacks.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {asksForRoundTrip} from '../../report/summary/steps.ts';
import {isGap} from '../../judge/scoring/findings/of-gaps.ts';

type Need = NextStep['need'];

type WithRemedies = Judgement & {
	/** The findings whose original remedy has been replaced, by a repair or by advice. */
	readonly advisedIds?: readonly Finding['id'][];
	/** The changes of each finding's repair. */
	readonly changesByFinding?: ReadonlyMap<Finding['id'], readonly Proposal[]>;
};

/** Returns the needed steps and then the recommended ones. `plan` is `null` if nothing needs a repair, or the design is too large or too old to search. */
export function buildNextSteps(
	network: Network,
	judgement: WithRemedies,
	plan: RepairPlan | null,
): Pick<Result, 'nextSteps' | 'afterNeededSteps'> {
	const tried = (need: Need) =>
		plan?.[need].flatMap(repairStep => toNextSteps(repairStep, plan, judgement)) ?? [];
	const needed = withProvenRemovals(tried('needed'), judgement, plan?.proof?.after);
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

/** A blocker's own repair may share changes with the needed steps. Its step names and buys only the others. */
function describeUnplanned(
	changes: readonly Proposal[] | undefined,
	{need, kind}: NextStep,
	plan: RepairPlan | null,
): Partial<Pick<NextStep, 'text' | 'toBuy' | 'parts'>> {
	const planned = new Set(plan?.unblocked.proposals.map(({id}) => id));
	const others = changes?.filter(({id}) => !planned.has(id)) ?? [];
	const isShared = others.length > 0 && others.length !== changes?.length;
	return need === 'needed' && kind === 'advice' && isShared
		? {text: others.map(({title}) => title).join(' '), ...listPurchases(others)}
		: {};
}

/** The forecast does not know a blocker that only runs show. If the simulation of the needed steps no longer has it, the last step gets the credit. */
function withProvenRemovals(
	needed: readonly NextStep[],
	judgement: Judgement,
	proof: Judgement | undefined,
): readonly NextStep[] {
	const blocks = ({state}: Finding): boolean => state === 'blocks';
	const removedIds = listOpenFindings(judgement)
		.filter(
			finding =>
				proof !== undefined &&
				blocks(finding) &&
				!listRemainingFindings(finding, proof).some(blocks),
		)
		.filter(({id}) => needed.every(({findings}) => !findings.includes(id)))
		.map(({id}) => id);
	return needed.map(step =>
		step === needed.at(-1) ? {...step, findings: [...step.findings, ...removedIds]} : step,
	);
}

/**
 * Returns the finding whose advice to give for this one. After the tried steps, its failures may have the cause of another finding, whose advice then
 * covers both.
 */
function findRepresentative(
	finding: Finding,
	others: readonly Finding[],
	after: Judgement,
): Finding {
	const counterpart = findCounterpartFinding(finding, after);
	const hasNewCause = counterpart?.cause !== undefined && counterpart.cause !== finding.cause;
	const isRepresentative = (other: Finding): boolean =>
		other.cause === counterpart?.cause && findCounterpartFinding(other, after) === counterpart;
	return (hasNewCause ? others.find(isRepresentative) : undefined) ?? finding;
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
	const others = advised.filter(step => !questions.includes(step));
	const best = [...questions, ...others.toSorted((a, b) => Number(b.isFree) - Number(a.isFree))]
		.toSorted((a, b) => isOfMiss(b) - isOfMiss(a))
		.slice(0, Math.max(0, RECOMMENDED_MAX - tried.length));
	const chosen = others.filter(step => best.includes(step));
	const corrections = tried.filter(
		({change = ''}) => change.split(':')[0] === correctMisconfiguration.id,
	);
	return [
		...questions.filter(step => best.includes(step)),
		...corrections,
		...chosen.filter(step => step.isFree),
		...tried.filter(step => !corrections.includes(step)),
		...chosen.filter(step => !step.isFree),
	];
}

/** Whether a finding that does not block, and has no tried step, gets one for its advice or its question. */
function isWorthAStep(finding: Finding, judgement: Judgement): boolean {
	const {state, harm, unanswered} = finding;
	if (unanswered === true) {
		return leavesAnswerOpen(finding, judgement) || isWorthAsking(finding, judgement);
	}
	const isSevere = (harm === 'data' || harm === 'every-guest') && finding.failures.length === 0;
	return (
		state === 'to-decide' &&
		(isSevere ||
			isOfHostNames(finding) ||
			finding === findTwoMsFinding(judgement) ||
			needsManualStep(finding, judgement))
	);
}

/** A guess, and a gap that bears on none of the answers, stand among the other risks instead. */
const isWorthAsking = (finding: Finding, {assumed}: Judgement): boolean =>
	finding.state === 'to-decide' &&
	!isGuess(finding, assumed) &&
	(!isGap(finding) || finding.questions.length > 0);

/** A wrong name breaks migration and replication without any failure, and a line in /etc/hosts corrects it. */
const isOfHostNames = ({id}: Finding): boolean => id === 'resolved-names';

function describeAfterNeeded(
	judgement: Judgement,
	{unblocked, proof}: RepairPlan,
	covered: ReadonlySet<string>,
): Pick<Judgement, 'afterNeededSteps'> {
	const after = proof?.after ?? unblocked.judgement;
	const left = listOpenFindings(after);
	const unrepaired = listOpenFindings(judgement).find(
		finding => finding.state === 'blocks' && !covered.has(finding.id),
	);
	// That nothing was run blocks a proof, but no forecast.
	const open = [...left, ...(proof === undefined ? [] : after.findings)];
	const blocker = unrepaired ?? open.find(({state}) => state === 'blocks');
	return {
		afterNeededSteps: {
			blocker: blocker === undefined ? null : mainText(blocker, unrepaired ? judgement : after),
			...(blocker !== undefined && !isFatal(blocker) && {isUncertain: true}),
			risks: left.filter(({state}) => state === 'to-decide').length,
			...(missesTwoMs(after) && {missesTwoMs: true}),
			...(isLatencyUnknown(after) && {isLatencyUnknown: true}),
			evidence: proof === undefined ? 'static' : 'simulated',
		},
	};
}

function toNextSteps(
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
	return proposals.map((proposal, index) => ({
		need,
		text: proposal.title,
		...(sideEffectReason(repairStep, index) ?? reason),
		...listPurchases([proposal]),
		isFree: isFree({proposals: [proposal]}),
		...describeStepDrawbacks(proposal, repairStep, plan),
		findings: resolved.map(({id}) => id),
		removes: resolved.filter(other => isRemovedBy(index, other)).map(({id}) => id),
		kind: 'repair',
		change: proposal.id,
		...formerIdsOf([proposal]),
	}));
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
		harms.find(effect => !listRemainingFindings(effect, next).some(({id}) => id === effect.id)) ??
		harms[0];
	return harm === undefined
		? null
		: {why: describeReason(harm, judgement), reasonOf: null, laterRisk: harm.id};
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
function withAssumption(step: NextStep, {findings, assumed = []}: Judgement): NextStep {
	const reason = findings.find(({id}) => id === step.reasonOf);
	const texts = assumed.flatMap(({text, checks = []}) =>
		checks.some(id => reason?.checks.includes(id) === true) ? text : [],
	);
	return texts.length === 0 || step.kind === 'question'
		? step
		: {...step, assumption: texts.join(' ')};
}

type Judged = {readonly network: Network; readonly judgement: Judgement};

const costsOf = ({toBuy = [], drawback}: Finding) => ({toBuy, drawback: drawback ?? null});

const isQuestion = ({id, unanswered, repair}: Finding, {advisedIds = []}: WithRemedies): boolean =>
	unanswered === true && repair === undefined && !advisedIds.includes(id);

/** Returns the step for a finding that the plan does not repair: advice, a takeover by hand, or a question. The list has one step or none. */
function untriedStep(
	{judgement, built}: {readonly judgement: WithRemedies; readonly built: Judged},
	finding: Finding,
	need: Need,
): readonly NextStep[] {
	const {id, remedy, repair} = finding;
	// A repair that the plan did not choose is left to `advise`. Only a design that misses 2 ms still gets advice here.
	const isPassedOver = repair !== undefined && need === 'recommended';
	if (remedy === null || (isPassedOver && finding.missesTwoMs !== true)) {
		return [];
	}
	const why = describeReason(finding, judgement);
	const step = {
		need,
		why,
		reasonOf: id,
		...costsOf(finding),
		isFree: isOfHostNames(finding),
		findings: [id],
	};
	const advice = {...step, kind: 'advice', why: `${why} ${NOT_SIMULATED}`} as const;
	if (isPassedOver) {
		return [{...advice, text: adviceForTwoMs(built.network), toBuy: [], drawback: null}];
	}
	if (needsManualStep(finding, judgement)) {
		const rows = rowsOfFinding(finding, built.judgement).filter(
			({resumesByHand}) => resumesByHand === true,
		);
		const {text, danger} = describeManualTakeover(
			built.network,
			rows.length > 0 ? rows : rowsOfFinding(finding, judgement),
		);
		return [{...advice, text, isFree: true, drawback: danger}];
	}
	return isQuestion(finding, judgement)
		? [{...step, kind: 'question', text: remedy, request: finding.request ?? null, isFree: true}]
		: [{...advice, text: adviceIn(remedy)}];
}

/** Returns the reason for a step. For load on corosync's link, it names the mechanism instead of the finding's figures, which rest on guessed buffers. */
function describeReason(finding: Finding, judgement: Judgement): string {
	const {id, unanswered, checks} = finding;
	const {gate, values = {}} = judgement.checks.find(check => check.id === id) ?? {};
	const isOfLoad = id === 'ring-under-load' || id === 'ring-and-storage';
	const breaksLimit = gate === true && readOutcomeFlags({values}).resetsNodes !== true;
	if (
		!isOfLoad ||
		breaksLimit ||
		(unanswered === true && readOutcomeFlags({values}).unlimited !== true) ||
		readOutcomeFlags({values}).isOneSegment === true
	) {
		return gistOf(finding, judgement);
	}
	const sender = hasCheck(checks, 'ring-and-storage') ? 'Storage' : 'Bulk traffic';
	return `${sender} can fill corosync’s link, and nodes that lose quorum are reset.`;
}

/** Several findings can ask for the same ping, or have the same advice. */
function withoutRepeats(steps: readonly NextStep[]): readonly NextStep[] {
	return [...groupBy(steps, ({change = '', text}) => `${change} ${text}`).values()].map(same => ({
		...same[0],
		findings: [...new Set(same.flatMap(({findings}) => findings))],
	}));
}
