/** The steps for findings that the plan does not repair: open questions, and advice that no forecast can try. */
import {asksForSplit} from '../plan/needed-steps.ts';
import {
	summariseAdvice,
	summariseChanges,
	summariseQuestion,
	UNTRIED_SUMMARIES,
} from './untried-summary.ts';
import type {Proposal} from '../../../judge/advice/_change.ts';
import {describeManualTakeover} from '../../../judge/advice/general/_general-advice.ts';
import {listPurchases} from '../../../judge/advice/_proposal.ts';
import {findBlamedDistance} from '../../../judge/checks/latency/_distance-advice.ts';
import {adviceForTwoMs} from '../../../judge/checks/latency/_speed-advice.ts';
import {
	type Finding,
	rowsOfFinding,
	isGap,
	leavesAnswerOpen,
} from '../../../judge/scoring/findings/read.ts';
import {adviceIn} from '../../../judge/scoring/findings/untried.ts';
import type {Judgement} from '../../../judge/scoring/judge.ts';
import {type NextStep, NOT_SIMULATED} from '../../../judge/scoring/next-steps.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {describeReason} from '../../../report/summary/risk-words.ts';
import {isFree} from '../search/effort.ts';
import type {RepairPlan} from '../plan/plan-repairs.ts';
import {
	needsManualStep,
	findCounterpartFinding,
	findTwoMsFinding,
} from '../effects/repair-outcome.ts';
import {isGuess} from '../../../report/summary/findings.ts';
import {resumesByHand} from '../../../outcome/rows.ts';
import {findById} from '../../../core/named-items.ts';

export type Need = NextStep['need'];

export type WithRemedies = Judgement & {
	/** The findings whose original remedy has been replaced, by a repair or by advice. */
	readonly advisedIds?: readonly Finding['id'][];
	/** The changes of each finding's repair. */
	readonly changesByFinding?: ReadonlyMap<Finding['id'], readonly Proposal[]>;
};

export type Judged = {readonly network: Network; readonly judgement: Judgement};

const costsOf = ({toBuy = [], drawback}: Finding) => ({toBuy, drawback: drawback ?? null});

const isQuestion = ({id, unanswered, repair}: Finding, {advisedIds = []}: WithRemedies): boolean =>
	unanswered === true && repair === undefined && !advisedIds.includes(id);

/** Returns the step for a finding that the plan does not repair: advice, a takeover by hand, or a question. The list has one step or none. */
export function untriedStep(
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
	const advice = {
		...step,
		kind: 'advice',
		summary: summariseRemedy(finding, judgement, built),
		why: `${why} ${NOT_SIMULATED}`,
	} as const;
	if (isPassedOver) {
		return [
			{
				...advice,
				text: adviceForTwoMs(built.network),
				summary: UNTRIED_SUMMARIES.latency,
				toBuy: [],
				drawback: null,
			},
		];
	}
	if (needsManualStep(finding, judgement)) {
		const rows = rowsOfFinding(finding, built.judgement).filter(resumesByHand);
		const {text, danger} = describeManualTakeover(
			built.network,
			rows.length > 0 ? rows : rowsOfFinding(finding, judgement),
		);
		return [{...advice, text, summary: UNTRIED_SUMMARIES.takeover, isFree: true, drawback: danger}];
	}
	return isQuestion(finding, judgement)
		? [
				{
					...step,
					kind: 'question',
					text: remedy,
					summary: summariseQuestion(finding),
					request: finding.request ?? null,
					isFree: true,
				},
			]
		: [{...advice, text: adviceIn(remedy)}];
}

function summariseRemedy(
	finding: Finding,
	{changesByFinding}: WithRemedies,
	{network}: Judged,
): string {
	const changes = changesByFinding?.get(finding.id);
	if (changes !== undefined) {
		return summariseChanges(changes);
	}
	return asksForSplit(finding, network) ? UNTRIED_SUMMARIES.split : summariseAdvice(finding);
}

/** A blocker's own repair may share changes with the needed steps. Its step names and buys only the others. */
export function describeUnplanned(
	changes: readonly Proposal[] | undefined,
	{need, kind}: NextStep,
	plan: RepairPlan | null,
): Partial<Pick<NextStep, 'text' | 'summary' | 'toBuy' | 'parts'>> {
	const planned = new Set(plan?.unblocked.proposals.map(({id}) => id));
	const others = changes?.filter(({id}) => !planned.has(id)) ?? [];
	const isShared = others.length > 0 && others.length !== changes?.length;
	return need === 'needed' && kind === 'advice' && isShared
		? {
				text: others.map(({title}) => title).join(' '),
				summary: summariseChanges(others),
				...listPurchases(others),
			}
		: {};
}

/**
 * Returns the finding whose advice to give for this one. After the tried steps, its failures may have the cause of another finding, whose advice then
 * covers both.
 */
export function findRepresentative(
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

/** Whether a finding that does not block, and has no tried step, gets one for its advice or its question. */
export function isWorthAStep(finding: Finding, judgement: Judgement): boolean {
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

/**
 * Returns the ping to make before the needed steps buy anything, since its answer may be to split the cluster. A design that fails for another reason
 * has no finding for that question, so it is taken from the check, provided that it blocks once those steps are done.
 */
export function askBeforeBuying(
	{network, judgement}: Judged,
	{unblocked}: RepairPlan,
): readonly NextStep[] {
	const id = 'ring-latency';
	const {status, reason = '', remedy = null, request = null} = findById(judgement.checks, id) ?? {};
	const isHidden = status === 'unknown' && judgement.findings.every(finding => finding.id !== id);
	const blocksLater = unblocked.judgement.findings.some(
		finding => finding.id === id && finding.state === 'blocks',
	);
	if (!isHidden || !blocksLater || remedy === null || isFree(unblocked)) {
		return [];
	}
	const step = {
		need: 'needed',
		kind: 'question',
		text: remedy,
		summary: UNTRIED_SUMMARIES.ping,
		request,
		why: reason,
	} as const;
	const price = {toBuy: [], isFree: true, drawback: null};
	return findBlamedDistance(network) === null
		? []
		: [{...step, ...price, reasonOf: null, laterRisk: id, findings: []}];
}
