/**
 * Advice for a cluster whose nodes are too far apart, and which has to be split into one cluster per site. Until then, the only repairs offered are
 * those that keep its data safe, since other purchases would be wasted on the stretched cluster.
 */
import {COST_TIERS} from '../../../judge/advice/_purchase.ts';
import {distanceAdvice} from '../../../judge/checks/latency/_distance-advice.ts';
import {failureKind} from '../../../model/network/failure-ids.ts';
import {type Finding, listOpenFindings, isFatal} from '../../../judge/scoring/findings/read.ts';
import {markAsUntried} from '../../../judge/scoring/findings/untried.ts';
import type {Judgement} from '../../../judge/scoring/judge.ts';
import {type NextStep, RECOMMENDED_MAX} from '../../../judge/scoring/next-steps.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {beyondPlatformText} from '../../../model/network/platform-limit.ts';
import {deviceOf, memberIds} from '../../../model/network/queries/lookup.ts';
import {findRepair} from '../search/find-repair.ts';
import {asksForSplit} from './needed-steps.ts';
import {planRepairs, type RepairPlan} from './plan-repairs.ts';
import {resolvesFinding} from './planned-repair.ts';
import {type RepairSearch, searchFrom, type Variant} from '../search/search.ts';
import {endOf, makeRepairStep, type RepairStep} from './repair-steps.ts';
import {designedRttMsMax} from '../../../judge/checks/latency/_round-trips.ts';
import type {RootCause} from '../../../outcome/causes.ts';
import type {CheckId} from '../../../model/network/check-id.types.ts';

const SETTLED_BY_SPLIT = markAsUntried(
	'Splitting the cluster settles the loss of quorum too, so buy nothing for it. You then restore a lost site’s guests by hand.',
);
const CHECK_AFTER_SPLIT = markAsUntried(
	'Split the cluster first, and check each part before you buy anything for this.',
);

const CAUSES_OF_QUORUM: ReadonlySet<RootCause | undefined> = new Set([
	'votes',
	'partition',
	'split-brain',
	'wait-for-all',
] as const);

const CAUSES_OF_TWO_WRITERS: ReadonlySet<RootCause | undefined> = new Set([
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

const findTooFarFinding = ({design, judgement}: Variant): Finding | undefined =>
	judgement.findings.find(finding => asksForSplit(finding, design.network));

const needOf = (findings: readonly Finding[]): NextStep['need'] =>
	findings.some(isFatal) ? 'needed' : 'recommended';

/**
 * Plans the repairs of a design, and begins with the distance if its nodes are too far apart. A distance that blocks comes first in any plan, and one
 * that is only a risk is put first here. If no edit removes the distance, the plan only guards against a split brain.
 */
export function planAroundSplit(judgement: Judgement, search: RepairSearch): RepairPlan {
	const {base} = search;
	const finding = findTooFarFinding(base);
	if (finding === undefined) {
		return planRepairs(judgement, search);
	}
	if (isFatal(finding)) {
		const plan = planRepairs(judgement, search);
		// `final` is the unchanged design if the plan has no steps.
		return plan.final === base ? planUntilSplit(search) : plan;
	}
	const after = findRepair(search, {finding, tierMax: COST_TIERS.smallParts, isUrgent: true});
	if (after === undefined || findTooFarFinding(after) !== undefined) {
		return planUntilSplit(search);
	}
	const split = makeRepairStep(search, finding, [base, after]);
	const rest = planRepairs(judgement, searchFrom(after, search));
	if (needOf(judgement.findings) === 'needed') {
		return {...rest, needed: [split, ...rest.needed]};
	}
	const recommended = [split, ...rest.recommended].filter(
		step => step.after.proposals.length <= RECOMMENDED_MAX,
	);
	return {needed: [], recommended, unblocked: base, final: endOf(search, recommended)};
}

/** Repairs only what could let both sites write to the same data. If the round trip exceeds the platform's own limit, at most small parts are bought. */
function planUntilSplit(search: RepairSearch): RepairPlan {
	const steps: RepairStep[] = [];
	const current = (): Variant => endOf(search, steps);
	const tierMax = isWithinPlatform(search.base.design.network)
		? COST_TIERS.lastResort
		: COST_TIERS.smallParts;
	const tried = new Set<string>();
	const nextFinding = (): Finding | undefined =>
		listOpenFindings(current().judgement).find(
			finding => isOfSplitBrain(finding) && !tried.has(finding.id),
		);
	for (let finding = nextFinding(); finding !== undefined; finding = nextFinding()) {
		tried.add(finding.id);
		const before = current();
		const after = findRepair(searchFrom(before, search), {finding, tierMax, isUrgent: true});
		if (after !== undefined) {
			steps.push(makeRepairStep(search, finding, [before, after]));
		}
	}
	return {needed: steps, recommended: [], unblocked: current(), final: current()};
}

const isWithinPlatform = (network: Network): boolean =>
	beyondPlatformText(network, designedRttMsMax(network) ?? 0) === null;

const isOfSplitBrain = (finding: Finding): boolean =>
	isFatal(finding) &&
	(CAUSES_OF_TWO_WRITERS.has(finding.cause) ||
		finding.checks.some(id => CHECKS_OF_TWO_WRITERS.has(id)));

/** Returns the finding that asks for a split, if no repair step makes that split. The split is `needed` if any finding blocks. */
export function findPendingSplit(
	findings: readonly Finding[],
	network: Network,
): {readonly finding: Finding; readonly need: NextStep['need']} | undefined {
	const finding = findings.find(
		candidate => candidate.repair === undefined && asksForSplit(candidate, network),
	);
	return finding && {finding, need: needOf(findings)};
}

/** Unless the plan removes the distance, makes the split the remedy of that finding, and defers the other findings until after it. */
export function withRemediesForSplit(
	findings: readonly Finding[],
	network: Network,
	plan: RepairPlan | null,
): readonly Finding[] {
	const tooFar = findings.find(finding => asksForSplit(finding, network));
	const isDistanceRemoved =
		plan !== null && plan.final.proposals.length > 0 && !findTooFarFinding(plan.final);
	if (tooFar === undefined || isDistanceRemoved) {
		return findings;
	}
	const remedy = markAsUntried(distanceAdvice(network) ?? '');
	return findings.map(finding => {
		if (finding === tooFar) {
			return {...withoutRepair(finding), remedy};
		}
		const hasStep = plan?.needed.some(step => resolvesFinding(step, finding)) === true;
		const isKept = hasStep || (isOfSplitBrain(finding) && isWithinPlatform(network));
		return isKept ? finding : deferUntilSplit(finding, tooFar, network);
	});
}

/** Replaces a remedy that the split makes unnecessary, or that may cost money, by a pointer to the split. Free repairs and questions stay. */
function deferUntilSplit(finding: Finding, {id}: Finding, network: Network): Finding {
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
	const later = {
		...withoutRepair(finding),
		remedy: isSettled ? SETTLED_BY_SPLIT : CHECK_AFTER_SPLIT,
	};
	return isRiskToData(finding) && !isSettled ? later : {...later, waitsFor: id};
}

const isQuestion = ({unanswered, repair}: Finding): boolean =>
	unanswered === true && repair === undefined;

/** Such a finding gets no `waitsFor`, because the summary hides the findings that have it. */
const isRiskToData = ({state, harm}: Finding): boolean => state === 'to-decide' && harm === 'data';

function withoutRepair(finding: Finding): Finding {
	const {
		repair,
		repairByFailure,
		toBuy,
		steps,
		drawback,
		drawbackByFailure,
		alternative,
		leavesRisk,
		riskLeft,
		...rest
	} = finding;
	return rest;
}

/**
 * Whether the split removes this loss of quorum. It does if each site is left with a single node, which needs no quorum, or if only the loss of a whole
 * site causes it.
 */
function isSettledBySplit({cause, failures}: Finding, network: Network): boolean {
	const sites = memberIds(network).map(node => deviceOf(network, node).site);
	const leavesSingleNodes = new Set(sites).size === sites.length;
	return (
		CAUSES_OF_QUORUM.has(cause) &&
		(leavesSingleNodes || failures.every(id => failureKind({id}) === 'site'))
	);
}
