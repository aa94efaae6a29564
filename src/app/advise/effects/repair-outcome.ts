/** Works out a repair's effect by comparing two judgements of the same kind: two forecasts, or two proofs. */

import {isSameJson} from '../../../core/merge-patch.ts';
import {intersects, maxOf} from '../../../core/lists.ts';
import {checkItem} from '../../../judge/advice/_problems.ts';
import {failureKind} from '../../../model/network/failure-ids.ts';
import {
	findCheckWith,
	type Finding,
	isBlocker,
	isNoted,
	listBlockers,
	listOpenFindings,
	rowsOfFinding,
	isFatal,
	isGap,
	UNTESTED,
} from '../../../judge/scoring/findings/read.ts';
import type {Judgement} from '../../../judge/scoring/judge.ts';
import {compareRisks} from '../../../judge/scoring/score.ts';
import {
	hidesFailure,
	improvesAnswer,
	listNewBlockers,
	listWorsenedAnswers,
} from './answer-changes.ts';
import {checkHasRepairs} from '../../../judge/advice/index.ts';
import {removesHarm} from './harm-left.ts';
import {countGuestsLost} from './lost-guests.ts';
import {losesQuorum} from '../../../outcome/quorum.ts';
import type {Row} from '../../../outcome/row.schema.ts';
import {resumesByHand} from '../../../outcome/rows.ts';
import {findById} from '../../../core/named-items.ts';

/** The same finding in another judgement of the design, such as the forecast for a proof's finding. */
export const findCounterpartFinding = (finding: Finding, other: Judgement): Finding | undefined =>
	listRemainingFindings({...finding, failures: finding.failures.slice(0, 1)}, other)[0];

/** Whether to look for a repair. Some checks have no answer until the design changes, but a finding that rests on a guess asks for the fact. */
export const wantsRepair = (finding: Finding, judgement: Judgement): boolean =>
	finding.unanswered === true
		? checkHasRepairs(finding.id) &&
			!judgement.checks.some(({id, awaits}) => id === finding.id && awaits === 'confirmation') &&
			!judgement.assumed.some(
				({matters}) => matters?.check === finding.id && matters.isNote !== true,
			)
		: !needsManualStep(finding, judgement);

/** Whether the finding is about a lost site whose guests are started by hand, which needs no purchase. */
export const needsManualStep = (finding: Finding, judgement: Judgement): boolean =>
	rowsOfFinding(finding, judgement).slice(0, 1).some(resumesByHand);

/** Returns the finding whose step says how to meet 2 ms: `ring-latency` if that is open, or else the one that reports the miss. `undefined` means no miss. */
export function findTwoMsFinding(judgement: Judgement): Finding | undefined {
	const open = listOpenFindings(judgement);
	const miss = open.find(({missesTwoMs}) => missesTwoMs === true);
	return miss && (open.find(({id}) => id === 'ring-latency') ?? miss);
}

export const acceptedIn = (judgement: Judgement): readonly Finding[] =>
	judgement.findings.filter(({state}) => state === 'accepted');

/** Returns what is left of a finding in `after`: the findings that report the same check, or one of the same failures for whatever cause. */
export function listRemainingFindings(
	{id, state, failures, checks}: Finding,
	after: Judgement,
): readonly Finding[] {
	// A finding that reports a check has that check's id, and lists it first.
	const isOfCheck = failures.length === 0 || checks[0] === id;
	const isTolerated = state === 'accepted' || state === 'note';
	const tolerated = isTolerated ? after.findings.filter(other => other.state === state) : [];
	return [...listOpenFindings(after), ...tolerated].filter(other =>
		isOfCheck ? other.id === id || other.checks.includes(id) : intersects(other.failures, failures),
	);
}

/** Whether nothing but a note is left of a finding. One that is merely allowed now, or has joined another finding, is not gone. */
export function isGone(finding: Finding, after: Judgement): boolean {
	const check = findById(after.checks, finding.id);
	const isFound = (check?.status === 'fail' || check?.status === 'unknown') && !isNoted(check);
	return !isFound && leavesNothing({...finding, state: 'accepted'}, after);
}

/** Whether a finding is still there with the same title and figures, if only as a note. */
export function isStillTrue({id, title}: Finding, before: Judgement, after: Judgement): boolean {
	const valuesIn = ({checks}: Judgement) => findById(checks, id)?.values ?? {};
	return (
		after.findings.some(other => other.id === id && other.title === title) &&
		Object.entries(valuesIn(after)).every(([key, value]) =>
			isSameJson(value, valuesIn(before)[key]),
		)
	);
}

/** What keeps a repair from being offered: the findings that newly block, or else those that have spoiled an answer or the score. */
export function listSideEffects(before: Judgement, after: Judgement): readonly Finding[] {
	const fatal = listNewBlockers(before, after);
	if (fatal.length > 0) {
		return fatal;
	}
	const spoiling = listSpoiledAnswers(before, after).flatMap(
		question => after.answers[question]?.findings ?? [],
	);
	const costs = new Map(before.findings.map(({id, weight}) => [id, weight]));
	const isLower = compareRisks(before, after) < 0;
	return after.findings.filter(
		({id, weight = 0}) =>
			id !== UNTESTED && (isLower || spoiling.includes(id)) && weight > (costs.get(id) ?? 0),
	);
}

/** Whether the finding is gone, its answer is better, and nothing else is worse. */
export const isRepaired = (finding: Finding, before: Judgement, after: Judgement): boolean =>
	leavesNothing(finding, after) &&
	removesHarm(finding, before, after) &&
	!isOnlyAccepted(finding, before, after) &&
	!hasMoved(finding, before, after) &&
	!isHiddenByGap(finding, before, after) &&
	improvesAnswer(finding, before, after) &&
	isNoWorse(before, after);

/** Whether a repair is worth offering although something of the finding remains. */
export function makesSmaller(finding: Finding, before: Judgement, after: Judgement): boolean {
	const rest = listRemainingFindings(finding, after);
	const isSmaller =
		isReduced(finding, rest) &&
		(compareRisks(before, after) > 0 || keepsQuorum(finding, before, after));
	const isBetter =
		(isDowngraded(finding, rest) || isSmaller) && improvesAnswer(finding, before, after);
	return (isBetter || isNarrowed(finding, before, after)) && isNoWorse(before, after);
}

/**
 * Whether a repair needs no further change. It is enough that a blocker no longer blocks, or that nothing remains of a risk but a
 * guess or a lesser case of the same check.
 */
export function isGoodEnough(finding: Finding, before: Judgement, after: Judgement): boolean {
	if (isFatal(finding)) {
		return (
			isUnblocked(finding, before, after) &&
			!isHiddenByGap(finding, before, after) &&
			!hasMoved(finding, before, after)
		);
	}
	return (
		isRepaired(finding, before, after) ||
		(makesSmaller(finding, before, after) &&
			(finding.failures.length === 0 ||
				listRemainingFindings(finding, after).every(({unanswered}) => unanswered === true)))
	);
}

/** Whether a finding no longer blocks, no guest keeps its harm, nothing new blocks and no answer is worse, whatever other risks that brings. */
export const isUnblocked = (finding: Finding, before: Judgement, after: Judgement): boolean =>
	!isStillFatal(finding, after) && removesHarm(finding, before, after) && doesNoHarm(before, after);

/**
 * Whether the finding no longer blocks, but something else is left to decide: other harm of its failures, a guess, or a lesser
 * case of its check.
 */
const isDowngraded = (finding: Finding, rest: readonly Finding[]): boolean =>
	isFatal(finding) &&
	rest.length > 0 &&
	rest.every(
		({state, cause}) =>
			state !== 'blocks' && (finding.failures.length === 0 || cause !== finding.cause),
	);

/** Whether a risk's cause is gone while its failures still do other harm. A QDevice keeps quorum, for example, but restarts no guest without HA. */
const isReduced = (finding: Finding, rest: readonly Finding[]): boolean =>
	!isFatal(finding) &&
	finding.cause !== undefined &&
	rest.length > 0 &&
	rest.every(({cause}) => cause !== finding.cause);

/** Whether the worst of the nodes' cables (the rows with a `role`) now cuts off fewer guests than all, as it does once a router VM has a standby. */
function isNarrowed(finding: Finding, before: Judgement, after: Judgement): boolean {
	const mostLostIn = (rows: readonly Row[]): number => maxOf(rows.map(countGuestsLost), 0);
	const mostLostByCable = (judgement: Judgement): number =>
		mostLostIn(rowsOfFinding(finding, judgement).filter(({role}) => role !== undefined));
	return (
		!isFatal(finding) &&
		finding.harm === 'every-guest' &&
		mostLostByCable(before) === mostLostIn(rowsOfFinding(finding, before)) &&
		mostLostByCable(after) > 0 &&
		mostLostByCable(after) < mostLostByCable(before)
	);
}

/** Whether the finding's failures cost quorum before, and no longer do. That is worth a step even if guests are out of reach either way. */
const keepsQuorum = (finding: Finding, before: Judgement, after: Judgement): boolean =>
	rowsOfFinding(finding, before).some(losesQuorum) &&
	!rowsOfFinding(finding, after).some(losesQuorum);

const isNoWorse = (before: Judgement, after: Judgement): boolean =>
	compareRisks(before, after) >= 0 && doesNoHarm(before, after);

/**
 * Returns the questions whose answer is so much worse that the repair is not offered. If the answer on guests keeps its mark and no more data is at
 * risk, further exceptions in it are only a drawback that the step names.
 */
export const listSpoiledAnswers = (before: Judgement, after: Judgement) =>
	listWorsenedAnswers(before, after).filter(
		question =>
			question !== 'guests' ||
			before.answers.guests?.mark !== after.answers.guests?.mark ||
			countRisksToData(after) > countRisksToData(before),
	);

const countRisksToData = (judgement: Judgement): number =>
	listOpenFindings(judgement).filter(({harm}) => harm === 'data').length;

const doesNoHarm = (before: Judgement, after: Judgement): boolean =>
	listNewBlockers(before, after).length === 0 &&
	listSpoiledAnswers(before, after).length === 0 &&
	!hidesFailure(before, after);

/** Whether a risk's check finds exactly what it found before, and is merely listed under an accepted failure now. */
function isOnlyAccepted({id, state}: Finding, before: Judgement, after: Judgement): boolean {
	const [was, is] = [before, after].map(judgement => findCheckWith(judgement, id, 'fail'));
	return (
		state === 'to-decide' &&
		was !== undefined &&
		is !== undefined &&
		checkItem(was) === checkItem(is)
	);
}

/** Whether the same harm remains, either from parts that the repair renamed, or undiminished from other parts. */
function hasMoved({state, cause, failures}: Finding, before: Judgement, after: Judgement): boolean {
	const known = new Set(before.consequences.map(({id}) => id));
	const present = new Set(after.consequences.map(({id}) => id));
	const similarFailures = listOpenFindings(after)
		.filter(other => other.state === state && other.cause === cause)
		.flatMap(other => other.failures);
	const isRenamed =
		failures.some(id => !present.has(id)) && similarFailures.some(id => !known.has(id));
	const kinds = new Set(failures.map(id => failureKind({id})));
	return (
		isRenamed ||
		(compareRisks(before, after) <= 0 && similarFailures.some(id => kinds.has(failureKind({id}))))
	);
}

/** Whether the harm is gone only because the changed design no longer tells enough to judge it. */
function isHiddenByGap({questions}: Finding, before: Judgement, after: Judgement): boolean {
	const known = new Set(before.findings.map(({id}) => id));
	return after.findings.some(
		gap => isGap(gap) && !known.has(gap.id) && intersects(gap.questions, questions),
	);
}

export const leavesNothing = (finding: Finding, after: Judgement): boolean =>
	listRemainingFindings(finding, after).length === 0;

export const isStillFatal = (finding: Finding, after: Judgement): boolean =>
	listRemainingFindings(finding, after).some(isFatal);

/** The blockers of a judgement that do not block in another. */
export const listLiftedBlockers = (judgement: Judgement, other: Judgement): readonly Finding[] =>
	listBlockers(judgement).filter(finding => !listRemainingFindings(finding, other).some(isBlocker));
