/** Judges claims about a single moment. A claim must become true within its limit, and stay true until that moment. */
import {formatDurationMs} from '../../../core/units.ts';
import type {HistoryEvent} from '../../interface/history.types.ts';
import type {Span} from '../../interface/timeline.ts';
import {concernsWorkload} from '../../interface/workload-state.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {timeMs} from '../../../model/network/times.ts';
import {clip, lengthOf} from '../../interface/spans.ts';
import {WAITED} from '../../interface/stored-words.ts';
import type {ClaimAnswer, Case} from './answer.types.ts';
import {unlessTimeIsAssumed} from '../doubts/assumed-times.ts';
import {contradiction, type MomentaryClaim, runningGuest} from './claims.ts';
import {downtimeOf, stopsOf} from '../harm/downtime.ts';
import {
	unlessFasterWouldHold,
	waitBehindHarm,
	waitBehindOutage,
	waitBehindState,
} from '../doubts/faster-times.ts';
import {unlessBootIsLeftOut} from '../doubts/guest-boot.ts';
import {type MemoryShortage, memoryShortages} from '../harm/memory.ts';
import {addressMoveMs, doubtAbout, someUsers, whyCutOff} from '../harm/reach.ts';
import {followSituation, type Situation} from '../situation.ts';
import {HARM_MS} from '../thresholds.ts';

/** The time that a fault may take to affect its own target. */
const AT_ONCE_MS = 1;

/** The reason why a claim is false, or the time since which it has been true. */
type ClaimStatus = {
	readonly against: string | null;
	readonly sinceMs: number;
	/** When the claim last stopped being true. It is absent if the claim never was. */
	readonly heldUntilMs?: number | undefined;
	/** The times in which the claim was false before it came true again. */
	readonly gaps?: readonly Span[];
};

export function momentaryAnswers(
	claims: readonly MomentaryClaim[],
	{network, run, expectation: {withinMs}, mark, events, later}: Case,
): ReadonlyMap<MomentaryClaim, ClaimAnswer> {
	const situation = followSituation(network);
	const standings = new Map<MomentaryClaim, ClaimStatus>();
	const follow = (history: readonly HistoryEvent[]): void => {
		for (const event of history) {
			const now = situation.see(event);
			for (const claim of claims.filter(one => !standings.has(one) || mayChange(one, event))) {
				const against = contradiction(network, claim, now);
				const before = standings.get(claim);
				if (against !== before?.against) {
					standings.set(claim, changed(before, against, event.atMs));
				}
			}
		}
	};
	follow(events);
	const atMark = new Map(standings);
	const now = situation.read([]);
	const shortages = memoryShortages(network, now);
	const caveats = new Map(
		claims.map(claim => [claim, caveatsOf(network, claim, {now, shortages})]),
	);
	const ranOn = later.findIndex(endsLateWait);
	follow(later.slice(0, ranOn + 1));
	const firstFaultMs = events.find(({kind}) => kind === 'fault')?.atMs ?? Infinity;
	const tookMs = (claim: MomentaryClaim, {sinceMs}: ClaimStatus): number =>
		sinceChangeMs(mark, readyMs(claim, {network, run}, {fromMs: firstFaultMs, toMs: sinceMs}));
	const missed = (claim: MomentaryClaim, found: string, last: ClaimStatus): ClaimAnswer => {
		const watchedMs = (later[ranOn] ?? mark).atMs - mark.sinceMs;
		const figure = last.against === null ? {measured: tookMs(claim, last)} : {watchedMs};
		return {status: 'fail', found, failedAtMs: mark.atMs, ...figure};
	};
	const answerOf = (claim: MomentaryClaim): ClaimAnswer => {
		const then: ClaimStatus = atMark.get(claim) ?? {
			against: 'nothing was seen',
			sinceMs: mark.atMs,
		};
		const {doubt, shortage, moveMs, ...state} = caveats.get(claim) ?? NO_CAVEATS;
		if (doubt !== null) {
			return {status: 'unknown', found: doubt};
		}
		if (then.against !== null) {
			const answer = {...missed(claim, then.against, standings.get(claim) ?? then), ...state};
			const falseSince = {heldUntilMs: then.heldUntilMs ?? -Infinity, atMs: mark.atMs};
			// With a limit the run goes on, and measures how long the claim stays false.
			return withinMs === null
				? unlessFasterWouldHold(answer, [waitBehindState({network, run}, falseSince)])
				: answer;
		}
		const ownMs = tookMs(claim, then);
		return shortage === null
			? {
					...met(ownMs === 0 ? 0 : ownMs + moveMs, {withinMs, mark}),
					wasInterrupted: then.sinceMs > firstFaultMs || mayHaveMissed(claim, events),
					trueSinceMs: then.sinceMs,
				}
			: {status: 'fail', found: shortage, failedAtMs: mark.atMs};
	};
	return new Map(
		claims.map(claim => {
			const {heldUntilMs, gaps = []} = standings.get(claim) ?? {};
			return [
				claim,
				confirmed(claim, answerOf(claim), {network, run, mark, withinMs, heldUntilMs, gaps}),
			];
		}),
	);
}

/** The paths do not show whether users got through a fault that kept its links up. */
const mayHaveMissed = ({kind}: MomentaryClaim, events: readonly HistoryEvent[]): boolean =>
	kind === 'users' && events.some(event => event.kind === 'fault' && event.action === 'heal');

const endsLateWait = (event: HistoryEvent): boolean =>
	event.kind === 'waited' && event.condition === WAITED.ranOn;

function changed(
	before: ClaimStatus | undefined,
	against: string | null,
	atMs: number,
): ClaimStatus {
	const heldUntilMs = before?.against === null ? atMs : before?.heldUntilMs;
	const ended = against === null ? [{fromMs: heldUntilMs ?? -Infinity, toMs: atMs}] : [];
	return {against, sinceMs: atMs, heldUntilMs, gaps: [...(before?.gaps ?? []), ...ended]};
}

const sinceChangeMs = ({sinceMs}: Case['mark'], atMs: number): number =>
	atMs - sinceMs < AT_ONCE_MS ? 0 : atMs - sinceMs;

/** Returns the end of the span, or of the stated boot of a guest that stopped in it. */
function readyMs(
	claim: MomentaryClaim,
	{network, run}: Pick<Case, 'network' | 'run'>,
	within: Span,
): number {
	const bootMs = timeMs(network, 'guest-boot');
	if (bootMs === 0 || (claim.kind !== 'service' && claim.kind !== 'users') || claim.at === 'none') {
		return within.toMs;
	}
	const guest = downtimeOf(network, run).guests.find(({name}) => name === claim.name);
	const stop = (guest === undefined ? [] : stopsOf(guest)).findLast(
		span =>
			within.fromMs <= span.fromMs &&
			span.fromMs <= within.toMs &&
			lengthOf(span) >= HARM_MS.outage,
	);
	return Math.max(within.toMs, Math.min(stop?.toMs ?? -Infinity, within.toMs) + bootMs);
}

/** Answers a claim that is true at its moment, and took this long to become so. */
function met(measured: number, {withinMs, mark}: Pick<Timing, 'withinMs' | 'mark'>): ClaimAnswer {
	const found =
		measured === 0 ? 'it was so all the time' : `that took ${formatDurationMs(measured)}`;
	return withinMs !== null && measured > withinMs
		? {status: 'fail', found, measured, failedAtMs: mark.sinceMs + withinMs}
		: {status: 'pass', found, measured};
}

type Timing = Pick<Case, 'network' | 'run' | 'mark'> &
	Pick<ClaimStatus, 'heldUntilMs'> & {
		readonly gaps: readonly Span[];
		readonly withinMs: number | null;
	};

/** The limit `within` counts from the last change, so only a boot or a fence that ends after that change bears on it. */
function confirmed(
	claim: MomentaryClaim,
	answer: ClaimAnswer,
	{mark, withinMs, heldUntilMs = -Infinity, gaps, ...judged}: Timing,
): ClaimAnswer {
	const {measured = 0} = answer;
	if (withinMs === null || measured === 0) {
		return answer;
	}
	const outage = {
		span: {fromMs: mark.sinceMs, toMs: mark.sinceMs + measured},
		spareMs: withinMs - measured,
		...((claim.kind === 'service' || claim.kind === 'users') && {guest: claim.name}),
	};
	if (answer.status === 'fail') {
		const took = {...answer, found: `that took ${formatDurationMs(measured)}`};
		const wait = waitBehindOutage(judged, outage) ?? waitBehindHarm(judged, heldUntilMs);
		const open = unlessFasterWouldHold(took, [wait]);
		return open === took ? answer : open;
	}
	// A claim that held while a machine was still booting has not waited for it.
	const waiting = clip(gaps, outage.span).map(span => ({...outage, span}));
	const timed = unlessTimeIsAssumed(answer, judged, waiting);
	// A guest runs from its start on, so only a limit that is itself shorter than a boot is in doubt.
	return 'at' in claim && claim.at !== 'none'
		? unlessBootIsLeftOut(timed, judged, [{...outage, spareMs: withinMs}])
		: timed;
}

/** Facts about a guest that can qualify the answer to a claim. */
type Caveats = Pick<ClaimAnswer, 'someUsers'> & {
	readonly isDown: boolean;
	/** The reason why it is unknown whether users reach the guest. */
	readonly doubt: string | null;
	/** A description of the shortage, if the guest's node has too little memory for it. */
	readonly shortage: string | null;
	/** The time that the guest's address takes to follow it to another node. */
	readonly moveMs: number;
};

const NO_CAVEATS: Caveats = {isDown: false, doubt: null, shortage: null, moveMs: 0};

function caveatsOf(
	network: Network,
	claim: MomentaryClaim,
	{now, shortages}: {readonly now: Situation; readonly shortages: readonly MemoryShortage[]},
): Caveats {
	if (claim.kind !== 'service' && claim.kind !== 'users') {
		return NO_CAVEATS;
	}
	const lacking = shortages.find(({guests}) => claim.at !== 'none' && guests.includes(claim.name));
	const shortage = lacking?.text ?? null;
	const guest = runningGuest(network, claim.name, now);
	if (guest === null || claim.kind !== 'users') {
		return {...NO_CAVEATS, shortage, isDown: guest === null};
	}
	return whyCutOff(network, guest, now) !== null
		? {...NO_CAVEATS, shortage, someUsers: someUsers(network, guest, now)}
		: {
				isDown: false,
				shortage,
				doubt: doubtAbout(network, guest, now),
				moveMs: addressMoveMs(network, guest),
			};
}

/** Whether an event can affect a claim. This filter avoids checking every guest after every event. */
export function mayChange(claim: MomentaryClaim, event: HistoryEvent): boolean {
	if (claim.kind === 'quorate') {
		return true;
	}
	return event.kind === 'holder' && event.of.startsWith('service:')
		? event.of === `service:${claim.name}`
		: concernsWorkload(event) || ['fault', 'quorum', 'probe'].includes(event.kind);
}
