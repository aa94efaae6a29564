/**
 * An expectation can pass before the cluster has noticed a fault, or before the fault has done its harm. So what has passed is judged
 * again, with the time for which it has to keep holding.
 */
import {formatDurationMs} from '../../../core/units.ts';
import type {Claim} from '../../interface/expectation.types.ts';
import type {HistoryEvent} from '../../interface/history.types.ts';
import type {Case, ClaimAnswer} from './answer.types.ts';
import {isMomentary, type MomentaryClaim} from './claims.ts';
import {type Break, describesOutage, firstBreaks} from './first-breaks.ts';
import {runningAnswer} from './running-answers.ts';
import {isEarlyEnd, isSettling, type WatchedTime} from './watched-time.ts';

type Answers = ReadonlyMap<Claim, ClaimAnswer>;

/** An answer with the moment up to which its claim was watched. */
type LaterAnswer = ClaimAnswer & Partial<Pick<Case, 'mark'>>;

/** Judges the claims that have passed again. Those that this cannot change are left out. */
export function laterAnswers(
	one: Case,
	answers: Answers,
	time: WatchedTime,
): ReadonlyMap<Claim, LaterAnswer> {
	const passed = [...answers].filter(
		([claim, answer]) => answer.status === 'pass' && time.isWatched(claim, answer),
	);
	return new Map([
		...stateAnswers(one, passed, time.states),
		...limitAnswers(
			one,
			passed.filter(([claim]) => isCounted(claim)),
			time,
		),
	]);
}

type Answered = readonly [Claim, ClaimAnswer];

function limitAnswers(
	one: Case,
	passed: readonly Answered[],
	{limits, healedMs}: WatchedTime,
): readonly [Claim, LaterAnswer][] {
	const last = limits.at(-1);
	if (last === undefined) {
		return [];
	}
	const ended = new Set(limits.flatMap(event => (event.kind === 'fault' ? event.id : [])));
	const mark = {
		...one.mark,
		atMs: last.atMs,
		unended: (one.mark.unended ?? []).filter(id => !ended.has(id)),
	};
	const atEnd = {...one, mark, healedMs, events: [...one.events, ...limits]};
	return passed.flatMap(([claim]): [Claim, LaterAnswer][] => {
		if (isMomentary(claim)) {
			return [];
		}
		const answer = runningAnswer(claim, atEnd);
		return [[claim, {...answer, mark, ...(answer.status === 'pass' && cutShort(one, limits))}]];
	});
}

function stateAnswers(
	one: Case,
	passed: readonly Answered[],
	later: readonly HistoryEvent[],
): readonly [Claim, LaterAnswer][] {
	const last = later.at(-1);
	if (last === undefined) {
		return [];
	}
	const sinceMs = new Map(
		passed.flatMap(([claim, {trueSinceMs = 0}]) =>
			isMomentary(claim) && expectsHealth(claim) ? [[claim, trueSinceMs]] : [],
		),
	);
	const isEventful = sinceMs.size > 0 && later.some(({kind}) => kind !== 'waited');
	const breaks = isEventful ? firstBreaks(sinceMs, {...one, later}) : undefined;
	return passed.flatMap(([claim, answer]): [Claim, LaterAnswer][] => {
		if (isMomentary(claim) ? !sinceMs.has(claim) : claim.kind !== 'links') {
			return [];
		}
		const broken = isMomentary(claim) ? breaks?.get(claim) : firstLostLink(later);
		if (broken !== undefined) {
			const heldMs = broken.atMs - one.mark.sinceMs - (answer.measured ?? 0);
			const found = `it held for only ${formatDurationMs(heldMs)}, and then ${broken.against}`;
			const mark = {...one.mark, atMs: last.atMs, unended: []};
			return [[claim, {status: 'fail', found, failedAtMs: broken.atMs, hasHeld: true, mark}]];
		}
		const doubt = (answer.measured ?? 0) === 0 && cutShort(one, later);
		const isOutage = describesOutage(one.network, claim);
		return [[claim, {...answer, ...doubt, ...(!isOutage && {heldUntilMs: last.atMs})}]];
	});
}

function firstLostLink(events: readonly HistoryEvent[]): Break | undefined {
	const down = events
		.filter(event => event.kind === 'knet-link')
		.find(({state}) => state === 'down');
	return down && {atMs: down.atMs, against: `link ${down.link} of ${down.node} went down`};
}

/** Says how long a claim was watched, if the cluster never settled from the last change to the end of that time. */
function cutShort(
	{mark, events}: Case,
	later: readonly HistoryEvent[],
): Pick<ClaimAnswer, 'cutShortMs'> {
	const last = later.at(-1);
	const hasSettled = [...events, ...later].some(
		event => event.atMs > mark.sinceMs && isSettling(event),
	);
	return last !== undefined && isEarlyEnd(last) && !hasSettled
		? {cutShortMs: last.atMs - mark.sinceMs}
		: {};
}

/** The note on a pass that the cluster had too little time to contradict. */
export const cutShortWords = (cutShortMs: number): string =>
	`it was watched for only ${formatDurationMs(cutShortMs)}, and the cluster had not settled by then`;

/** In version 2, a state that may have held only because nobody had noticed the fault is no pass. */
export function unlessCutShort(
	answer: ClaimAnswer,
	claim: Claim,
	{expectation}: Case,
): ClaimAnswer {
	const {status, cutShortMs} = answer;
	return status === 'pass' &&
		cutShortMs !== undefined &&
		expectation.isAboutActiveFaults === true &&
		!isCounted(claim)
		? {
				status: 'unknown',
				found: `${cutShortWords(cutShortMs)}; give the next change a later time, or none`,
			}
		: answer;
}

/** The claims about all the time since the first step. */
const COUNTED: ReadonlySet<Claim['kind']> = new Set([
	'reset',
	'memberships',
	'without-quorum',
	'downtime',
	'stall',
	'split-brain',
]);

export const isCounted = ({kind}: Claim): boolean => COUNTED.has(kind);

/** A claim that something is down is about a passing state, which a failover may end. */
const expectsHealth = (claim: MomentaryClaim): boolean =>
	claim.kind === 'quorate' ? claim.nodes.length > 0 : claim.at !== 'none';
