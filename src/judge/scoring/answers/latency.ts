/**
 * Is the round trip on the link that corosync uses below 2 ms: idle, under load, and idle on the path that each single failure
 * leaves? A yes holds up to the high end of every range.
 */
import {type CheckId, hasCheck} from '../../../model/network/check-ids.ts';
import {isFatal} from '../findings/draft.ts';
import {type Finding, isOpenFinding, UNTESTED} from '../findings/read.ts';
import type {CheckResult, Result} from '../result.types.ts';
import type {AnswerInput, AnswerRoundTrips} from './answers.types.ts';
import {type LatencyCase, sharesWithStorage, type LatencySituation} from './latency-case.ts';
import {latencySentences} from './latency-words.ts';
import type {LatencyAnswer, Range} from './schema.ts';
import {isUnformed, decideStateAndMark, type AnswerState, addAnswerText} from './state-and-mark.ts';
import {readOutcomeFlags} from '../../checks/_flags.ts';
import {
	isBelowTarget,
	missesTarget,
	mayMissTarget,
	spansTarget,
} from '../../../model/network/two-ms.ts';
import {readCheckFigures} from '../../checks/_figures.ts';
import type {Requirement} from '../../../model/network/network.types.ts';
import {allRttLimitsIn, rttLimitsIn} from '../../../model/network/stored-requirements.ts';

export function decideLatencyAnswer(
	judged: AnswerInput,
	trips: AnswerRoundTrips | null,
): LatencyAnswer {
	const idleLimit = strictest(allRttLimitsIn(judged));
	const limitMs = idleLimit?.value ?? null;
	const behind = findingsBehind(judged);
	if (trips === null) {
		const why = isUnformed(judged)
			? 'the nodes do not reach each other'
			: 'no round trip was timed';
		const noFigures = {idle: null, afterFailure: null, loaded: null, links: []};
		const answer = addAnswerText(decideStateAndMark('unknown', []), [`Unknown: ${why}.`]);
		return {...answer, belowTarget: 'unknown', limitMs, ...noFigures};
	}
	const {idle, afterFailure, links} = trips;
	const belowTarget = belowTargetOf(trips);
	const {situation, finding} = chooseSubject(judged, trips, behind);
	const state = stateOf(trips, situation, finding);
	const figures = {limitMs, idle, afterFailure, loaded: toStoredLoadedRange(trips.loaded), links};
	// If some nodes have no path, the other pairs can show that the target is missed, but not that it is met.
	if (state !== 'no' && hasUnreachablePair(judged)) {
		return {
			...addAnswerText(decideStateAndMark('unknown', behind), [
				'Unknown: not all nodes reach each other.',
			]),
			about: null,
			belowTarget: belowTarget === 'no' ? 'no' : 'unknown',
			...figures,
		};
	}
	const limit = situation === 'idle' ? idleLimit : strictest(rttLimitsIn(judged));
	const sentences = latencySentences({judged, trips, situation, limit, finding});
	const answer = addAnswerText(decideStateAndMark(state, behind), sentences);
	return {...answer, about: finding?.id ?? null, belowTarget, ...figures};
}

const strictest = (limits: readonly Requirement[]): Requirement | undefined =>
	limits.toSorted((a, b) => a.value - b.value)[0];

const hasUnreachablePair = ({checks}: AnswerInput): boolean =>
	checks.some(
		({id, values: {cause}}) =>
			id === 'cluster-forms' &&
			(cause === 'no-path' || cause === 'no-client-to-client' || cause === 'loop'),
	);

export const rangeOf = ({lowMs, typicalMs, highMs}: Range): Range => ({lowMs, typicalMs, highMs});

export const toStoredLoadedRange = (loaded: AnswerRoundTrips['loaded']): LatencyAnswer['loaded'] =>
	loaded && {
		...rangeOf(loaded),
		...(loaded.usualMs !== undefined && {usualMs: loaded.usualMs}),
		cause: loaded.cause,
		...(loaded.excuse && {excuse: loaded.excuse}),
	};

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
	return readOutcomeFlags(detours).isLoss !== true && (detours.status === 'unknown' || isSlowest);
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
function chooseSubject(
	judged: AnswerInput,
	trips: AnswerRoundTrips,
	behind: readonly Finding[],
): Pick<LatencyCase, 'situation' | 'finding'> {
	const subjects = behind
		.filter(isOpenFinding)
		.map(finding => ({finding, situation: situationOfFinding(judged, finding)}));
	const [worst] = subjects;
	if (worst !== undefined && (worst.finding.state === 'blocks' || !mayMiss(trips.idle))) {
		return worst;
	}
	const isUntested = behind.some(({id}) => id === UNTESTED);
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

/** Whether a fallback link typically misses the target. One failure brings corosync onto it, so it is an exception to a yes even without a finding. */
const hasSlowFallback = ({links}: AnswerRoundTrips): boolean =>
	links.some(({isFallback, idle}) => isFallback && typicallyMisses(idle));

/** Whether the answer is a yes, or its only exception is a spare link that meets the limit but not the 2 ms. A slow spare link is better than none. */
export function isFastButForSpare(judged: Pick<Result, 'answers' | 'checks'>): boolean {
	const {mark, idle = null, loaded = null, afterFailure = null} = judged.answers.latency ?? {};
	const isSpareTooSlow = judged.checks.some(
		({id, status}) => id === 'spare-links' && status === 'fail',
	);
	const hasOtherException = [idle, loaded, afterFailure].some(mayMiss) || sharesWithStorage(judged);
	return mark === 'pass' || (mark === 'accepted' && !isSpareTooSlow && !hasOtherException);
}

function situationOfFinding(judged: AnswerInput, {checks}: Finding): LatencySituation {
	const [id, situation = 'other'] = SITUATIONS.find(([check]) => checks.includes(check)) ?? [];
	const check = judged.checks.find(result => result.id === id);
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
	trips: AnswerRoundTrips,
	situation: LatencySituation,
	finding: Finding | undefined,
): AnswerState {
	if (missesTarget(trips.idle) || (finding !== undefined && isFatal(finding))) {
		return 'no';
	}
	if (spansTarget(trips.idle)) {
		return 'unknown';
	}
	if (situation === 'idle') {
		return finding?.unanswered === true || finding === undefined ? 'unknown' : 'partly';
	}
	return situation === 'none' ? 'yes' : 'partly';
}
