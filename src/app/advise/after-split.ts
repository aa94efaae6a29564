/**
 * Nodes that are too far apart get one answer, which is to split the cluster. No later step builds on the stretched one,
 * but its data is kept safe until then.
 */
import {RUNGS} from '../../judge/advice/_purchase.ts';
import {distanceAdvice} from '../../judge/checks/latency/_distance-advice.ts';
import {designedRttMsMax} from '../../judge/checks/latency/_latency.ts';
import type {CheckId} from '../../model/network/check-ids.ts';
import {failureKind} from '../../model/network/failure-ids.ts';
import type {Cause} from '../../judge/impact/index.ts';
import {isFatal} from '../../judge/scoring/findings/draft.ts';
import {type Finding, toActOn} from '../../judge/scoring/findings/read.ts';
import {untried} from '../../judge/scoring/findings/untried.ts';
import type {Judgement} from '../../judge/scoring/judge.ts';
import {type NextStep, RECOMMENDED_MAX} from '../../judge/scoring/next-steps.ts';
import type {Network} from '../../model/network/network.types.ts';
import {beyondPlatformText} from '../../model/network/platform-limit.ts';
import {deviceOf, memberIds} from '../../model/network/queries/lookup.ts';
import {findRepair} from './find-repair.ts';
import {asksForSplit} from './needed-stages.ts';
import {planRepairs, type RepairPlan} from './plan-repairs.ts';
import {lifts} from './planned-repair.ts';
import {type Search, searchFrom, type Variant} from './search.ts';
import {type Stage, stageOf} from './stages.ts';

const SETTLED = untried(
	'Splitting the cluster settles the loss of quorum too, so buy nothing for it. You then restore a lost site’s guests by hand.',
);
const LATER = untried(
	'Split the cluster first, and check each part before you buy anything for this.',
);

const CAUSES_OF_QUORUM: ReadonlySet<Cause | undefined> = new Set([
	'votes',
	'partition',
	'split-brain',
	'wait-for-all',
] as const);

const CAUSES_OF_TWO_WRITERS: ReadonlySet<Cause | undefined> = new Set([
	'split-brain',
	'runs-twice',
	'diverged',
] as const);

const CHECKS_OF_TWO_WRITERS: ReadonlySet<string> = new Set<CheckId>([
	'split-brain-never',
	'storage-split-brain-never',
	'services-run-once',
	'lease-held-once',
]);

const tooFarIn = ({design, judgement}: Variant): Finding | undefined =>
	judgement.findings.find(one => asksForSplit(one, design.network));

const needOf = (findings: readonly Finding[]): NextStep['need'] =>
	findings.some(isFatal) ? 'needed' : 'recommended';

/**
 * Plans the repairs of a design. A distance that blocks comes first in any plan, and one that is only a risk has to as well. If no
 * edit removes it, the plan only guards against a split brain.
 */
export function planAroundSplit(judgement: Judgement, search: Search): RepairPlan {
	const {base} = search;
	const finding = tooFarIn(base);
	if (finding === undefined) {
		return planRepairs(judgement, search);
	}
	if (isFatal(finding)) {
		const plan = planRepairs(judgement, search);
		return plan.whole === base ? planUntilSplit(search) : plan;
	}
	const after = findRepair(search, {finding, rungMax: RUNGS.smallParts, isUrgent: true});
	if (after === undefined || tooFarIn(after) !== undefined) {
		return planUntilSplit(search);
	}
	const split = stageOf(search, finding, [base, after]);
	const rest = planRepairs(judgement, searchFrom(after, search));
	if (needOf(judgement.findings) === 'needed') {
		return {...rest, needed: [split, ...rest.needed]};
	}
	const recommended = [split, ...rest.recommended].filter(
		stage => stage.after.proposals.length <= RECOMMENDED_MAX,
	);
	return {needed: [], recommended, unblocked: base, whole: recommended.at(-1)?.after ?? base};
}

/** Repairs what can let both sides write. Beyond the platform's own limit, nothing but small parts is bought for that. */
function planUntilSplit(search: Search): RepairPlan {
	const stages: Stage[] = [];
	const current = (): Variant => stages.at(-1)?.after ?? search.base;
	const rungMax = isWithinPlatform(search.base.design.network)
		? RUNGS.lastResort
		: RUNGS.smallParts;
	const tried = new Set<string>();
	const nextFinding = (): Finding | undefined =>
		toActOn(current().judgement).find(one => isOfSplitBrain(one) && !tried.has(one.id));
	for (let finding = nextFinding(); finding !== undefined; finding = nextFinding()) {
		tried.add(finding.id);
		const before = current();
		const after = findRepair(searchFrom(before, search), {finding, rungMax, isUrgent: true});
		if (after !== undefined) {
			stages.push(stageOf(search, finding, [before, after]));
		}
	}
	return {needed: stages, recommended: [], unblocked: current(), whole: current()};
}

const isWithinPlatform = (network: Network): boolean =>
	beyondPlatformText(network, designedRttMsMax(network) ?? 0) === null;

const isOfSplitBrain = (finding: Finding): boolean =>
	isFatal(finding) &&
	(CAUSES_OF_TWO_WRITERS.has(finding.cause) ||
		finding.checks.some(id => CHECKS_OF_TWO_WRITERS.has(id)));

/** Returns the finding that asks for a split which no step makes. The split is needed if anything blocks. */
export function pendingSplit(
	findings: readonly Finding[],
	network: Network,
): {readonly finding: Finding; readonly need: NextStep['need']} | undefined {
	const finding = findings.find(one => one.repair === undefined && asksForSplit(one, network));
	return finding && {finding, need: needOf(findings)};
}

/** Unless the plan ends the distance, the split becomes its remedy, and the other findings wait for that. */
export function afterSplit(
	findings: readonly Finding[],
	network: Network,
	plan: RepairPlan | null,
): readonly Finding[] {
	const tooFar = findings.find(one => asksForSplit(one, network));
	const isEnded = plan !== null && plan.whole.proposals.length > 0 && !tooFarIn(plan.whole);
	if (tooFar === undefined || isEnded) {
		return findings;
	}
	const remedy = untried(distanceAdvice(network) ?? '');
	return findings.map(finding => {
		if (finding === tooFar) {
			return {...withoutRepair(finding), remedy};
		}
		const hasStep = plan?.needed.some(stage => lifts(stage, finding)) === true;
		const isKept = hasStep || (isOfSplitBrain(finding) && isWithinPlatform(network));
		return isKept ? finding : waiting(finding, tooFar, network);
	});
}

/** Replaces the remedies that the split settles, and those that may cost money. Free repairs and questions stay. */
function waiting(finding: Finding, {id}: Finding, network: Network): Finding {
	const {state, toBuy} = finding;
	if (state === 'note' || isQuestion(finding)) {
		return finding;
	}
	const isSettled = isSettledBySplit(finding, network);
	if (finding.remedy === null || (!isSettled && toBuy?.length === 0)) {
		return state === 'blocks' ? {...finding, waitsFor: id} : finding;
	}
	if (state === 'accepted') {
		return {...withoutRepair(finding), remedy: null};
	}
	const later = {...withoutRepair(finding), remedy: isSettled ? SETTLED : LATER};
	return isRiskToData(finding) && !isSettled ? later : {...later, waitsFor: id};
}

const isQuestion = ({unanswered, repair}: Finding): boolean =>
	unanswered === true && repair === undefined;

/** The first screen leaves out what waits, and must not leave out such a risk. */
const isRiskToData = ({state, harm}: Finding): boolean => state === 'to-decide' && harm === 'data';

function withoutRepair(finding: Finding): Finding {
	const {repair, formerIds, toBuy, steps, drawback, alternative, leavesRisk, riskLeft, ...rest} =
		finding;
	return rest;
}

/** Single nodes need no quorum. A cluster that is left at a site may still lose it, unless it was another site that took it. */
function isSettledBySplit({cause, failures}: Finding, network: Network): boolean {
	const sites = memberIds(network).map(node => deviceOf(network, node).site);
	const leavesSingleNodes = new Set(sites).size === sites.length;
	return (
		CAUSES_OF_QUORUM.has(cause) &&
		(leavesSingleNodes || failures.every(id => failureKind({id}) === 'site'))
	);
}
