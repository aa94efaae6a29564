/**
 * Is the round trip on the link that corosync uses below 2 ms: idle, under load, and idle on the path that each single failure
 * leaves? A yes holds up to the high end of every range.
 */
import {hasCheck} from '../../../model/network/check-ids.ts';
import {
	findCheckWith,
	type Finding,
	UNTESTED,
	isFatal,
	isGap,
	isOpenFinding,
} from '../findings/read.ts';
import type {CheckResult, Result} from '../result.types.ts';
import type {AnswerInput, AnswerRoundTrips, Unworded} from './answers.types.ts';
import type {LatencyAnswer, Range} from './schema.ts';
import {decideStateAndMark, type AnswerState} from './state-and-mark.ts';
import {
	isBelowTarget,
	missesTarget,
	mayMissTarget,
	spansTarget,
} from '../../../model/network/two-ms.ts';
import {readCheckFigures} from '../../checks/_figures.ts';
import type {Requirement} from '../../../model/network/network.types.ts';
import {isAllowedByOwner} from '../../../model/network/rtt-gate.ts';
import {allRttLimitsIn, rttLimitsIn} from '../../../model/network/stored-requirements.ts';
import {minBy} from 'es-toolkit/array';
import {findById, hasId} from '../../../core/named-items.ts';
import type {CheckId} from '../../../model/network/check-id.types.ts';

/**
 * The situation that keeps the answer from a yes: round trips when idle, under load, after a failure, on the fallback link, or on the fallback link
 * under load. `none`: nothing does. `other`: a finding that is about none of these figures.
 */
export type LatencySituation =
	| 'none'
	| 'idle'
	| 'load'
	| 'failure'
	| 'fallback'
	| 'loaded-fallback'
	| 'other';

export type LatencySubject = {
	readonly situation: LatencySituation;
	/** The finding about that situation, if one blocks or is to decide. */
	readonly finding: Finding | undefined;
};

export function decideLatencyAnswer(
	judged: AnswerInput,
	trips: AnswerRoundTrips | null,
): Unworded<LatencyAnswer> {
	const limitMs = strictest(allRttLimitsIn(judged))?.value ?? null;
	if (trips === null) {
		const noFigures = {idle: null, afterFailure: null, loaded: null, links: []};
		return {...decideStateAndMark('unknown', []), belowTarget: 'unknown', limitMs, ...noFigures};
	}
	const behind = findingsBehind(judged);
	const belowTarget = belowTargetOf(trips);
	const {situation, finding} = chooseLatencySubject(judged, trips);
	const state = stateOf(judged, trips, {situation, finding});
	// If some nodes have no path, the other pairs can show that the target is missed, but not that it is met.
	if (state !== 'no' && hasUnreachablePair(judged)) {
		return {
			...decideStateAndMark('unknown', behind),
			about: null,
			belowTarget: belowTarget === 'no' ? 'no' : 'unknown',
			limitMs,
			...trips,
		};
	}
	const about = finding?.id ?? null;
	const answer = unlessLimitIsOpen(decideStateAndMark(state, behind), judged, trips);
	// Figures that assume the best case can show a flaw, but not that there is none.
	const isOpen = answer.mark === 'unknown' && belowTarget !== 'no' && assumesBestCase(judged);
	return {...answer, about, belowTarget: isOpen ? 'unknown' : belowTarget, limitMs, ...trips};
}

/** Beside a flaw that blocks, a check without an answer is only a note. Round trips that may miss their limit are still not allowed. */
const unlessLimitIsOpen = (
	answer: ReturnType<typeof decideStateAndMark>,
	judged: AnswerInput,
	{idle}: AnswerRoundTrips,
): typeof answer =>
	answer.mark === 'accepted' &&
	answer.findings.includes(UNTESTED) &&
	!isAllowedByOwner(idle, judged)
		? {...answer, mark: 'unknown'}
		: answer;

const assumesBestCase = ({latency}: AnswerInput): boolean =>
	latency?.assumesOneSite === true || latency?.assumesDirectPath === true;

export const strictest = (limits: readonly Requirement[]): Requirement | undefined =>
	minBy(limits, ({value}) => value);

/** Whether storage traffic crosses the cables of the link in use. A full queue drops packets, however short it is. */
const sharesWithStorage = ({checks}: Pick<AnswerInput, 'checks'>): boolean =>
	checks.some(
		check =>
			check.id === 'ring-and-storage' && check.status === 'fail' && check.flaw !== 'one-segment',
	);

export const hasUnreachablePair = ({checks}: AnswerInput): boolean =>
	checks.some(
		({id, values: {cause}}) =>
			id === 'cluster-forms' &&
			(cause === 'no-path' || cause === 'no-client-to-client' || cause === 'loop'),
	);

/** The checks about round trips, with the situation that each judges. */
const SITUATIONS: readonly (readonly [CheckId, LatencySituation])[] = [
	['ring-latency', 'idle'],
	['ring-under-load', 'load'],
	['ring-and-storage', 'load'],
	['figures-after-failure', 'failure'],
	['spare-links', 'fallback'],
];

/** Lists the findings that bear on this answer. `figures-after-failure` also judges loss and storage, so it counts only for corosync's round trips. */
function findingsBehind(judged: AnswerInput): readonly Finding[] {
	const detours = judged.checks.find(({id}) => id === 'figures-after-failure');
	const isAboutRing = detours !== undefined && isAboutCorosync(detours);
	return judged.findings.filter(
		({id, questions, checks}) =>
			questions.includes('latency') ||
			(id === UNTESTED && hasCheck(checks, 'ring-latency')) ||
			(id !== UNTESTED && isAboutRing && hasCheck(checks, 'figures-after-failure')),
	);
}

function isAboutCorosync(detours: CheckResult): boolean {
	const {rttMs, ringRttMsMax} = readCheckFigures(detours);
	const isSlowest = rttMs !== undefined && (ringRttMsMax ?? 0) >= rttMs;
	return detours.flaw !== 'lossy-detour' && (detours.status === 'unknown' || isSlowest);
}

const mayMiss = (range: Range | null): boolean => range !== null && mayMissTarget(range);

const typicallyMisses = (range: Range | null): boolean =>
	range !== null && !isBelowTarget(range.typicalMs);

/** The ranges under load and after a failure. A yes needs them below the target too. Spare links are looked at separately, and only when idle. */
const otherRanges = ({loaded, afterFailure}: AnswerRoundTrips) =>
	[
		['load', loaded],
		['failure', afterFailure],
	] as const;

/** Whether queues alone take a round trip beyond the target, whatever the open idle range turns out to be. */
const missesByLoadAlone = ({idle, loaded}: AnswerRoundTrips): boolean =>
	loaded !== null && !isBelowTarget(idle.lowMs + loaded.typicalMs - idle.typicalMs);

function belowTargetOf(trips: AnswerRoundTrips): LatencyAnswer['belowTarget'] {
	if (spansTarget(trips.idle)) {
		return missesByLoadAlone(trips) ? 'no' : 'unknown';
	}
	const fallbacks = trips.links.filter(link => link.isFallback).map(({idle}) => idle);
	const ranges = [trips.idle, ...otherRanges(trips).map(([, range]) => range), ...fallbacks];
	if (ranges.some(typicallyMisses)) {
		return 'no';
	}
	return ranges.some(mayMiss) ? 'probably' : 'yes';
}

/**
 * Chooses the situation that the answer begins with, which is that of the most severe open finding. If that finding is only a risk and the idle
 * range may miss the target, the idle range comes first.
 */
export function chooseLatencySubject(judged: AnswerInput, trips: AnswerRoundTrips): LatencySubject {
	const behind = findingsBehind(judged);
	const subjects = behind
		.filter(finding => isOpenFinding(finding) && !isGap(finding))
		.map(finding => ({finding, situation: situationOfFinding(judged, finding)}));
	// Among findings that weigh the same, one that has a figure says more.
	const gravest = subjects.filter(({finding}) => finding.state === subjects[0]?.finding.state);
	const worst = gravest.find(subject => subject.situation !== 'other') ?? gravest[0];
	if (worst !== undefined && (worst.finding.state === 'blocks' || !mayMiss(trips.idle))) {
		return worst;
	}
	const isUntested = hasId(behind, UNTESTED);
	const situation = isUntested && !mayMiss(trips.idle) ? 'idle' : situationOfFigures(judged, trips);
	return (
		subjects.find(subject => subject.situation === situation) ?? {situation, finding: undefined}
	);
}

function situationOfFigures(judged: AnswerInput, trips: AnswerRoundTrips): LatencySituation {
	if (mayMiss(trips.idle)) {
		return 'idle';
	}
	const ranges = otherRanges(trips);
	const otherwise = hasSlowFallback(trips) ? 'fallback' : 'none';
	const [situation = sharesWithStorage(judged) ? 'load' : otherwise] =
		ranges.find(([, range]) => typicallyMisses(range)) ??
		ranges.find(([, range]) => mayMiss(range)) ??
		[];
	return situation;
}

/**
 * Whether a fallback link typically misses the target, or has no known bound. One failure brings corosync onto it, so it is an exception to a yes
 * even without a finding.
 */
const hasSlowFallback = ({links}: AnswerRoundTrips): boolean =>
	links.some(
		({isFallback, idle}) => isFallback && (typicallyMisses(idle) || idle?.highMs === null),
	);

/** Whether the answer is a yes, or its only exception is a spare link that meets the limit but not the 2 ms. A slow spare link is better than none. */
export function isFastButForSpare(judged: Pick<Result, 'answers' | 'checks'>): boolean {
	const {mark, idle = null, loaded = null, afterFailure = null} = judged.answers.latency ?? {};
	const isSpareTooSlow = findCheckWith(judged, 'spare-links', 'fail') !== undefined;
	const hasOtherException = [idle, loaded, afterFailure].some(mayMiss) || sharesWithStorage(judged);
	return mark === 'pass' || (mark === 'accepted' && !isSpareTooSlow && !hasOtherException);
}

function situationOfFinding(judged: AnswerInput, {checks}: Finding): LatencySituation {
	const [id, situation = 'other'] = SITUATIONS.find(([check]) => checks.includes(check)) ?? [];
	const check = findById(judged.checks, id);
	const isOfFallback =
		situation === 'load' && check?.status === 'fail' && missesOnlyOnFallback(judged, check);
	return isOfFallback && !hasCheck(checks, 'ring-and-storage') ? 'loaded-fallback' : situation;
}

function missesOnlyOnFallback(judged: AnswerInput, underLoad: CheckResult): boolean {
	const {fallbackRttMsMax, rttMsMax} = readCheckFigures(underLoad);
	return (
		fallbackRttMsMax !== undefined &&
		rttLimitsIn(judged).some(({value}) => fallbackRttMsMax >= value && (rttMsMax ?? 0) < value)
	);
}

function stateOf(
	judged: AnswerInput,
	trips: AnswerRoundTrips,
	{situation, finding}: LatencySubject,
): AnswerState {
	if (missesTarget(trips.idle) || (finding !== undefined && isFatal(finding))) {
		return 'no';
	}
	if (spansTarget(trips.idle)) {
		return isAllowedByOwner(trips.idle, judged) ? 'partly' : 'unknown';
	}
	if (situation === 'idle') {
		return finding?.unanswered === true || finding === undefined ? 'unknown' : 'partly';
	}
	return situation === 'none' ? 'yes' : 'partly';
}
