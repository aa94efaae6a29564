/** Judges claims about the whole time since the first step, and claims that need a measurement. */
import type {DeviceId} from '../../../core/ids.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {Claim} from '../../interface/expectation.types.ts';
import type {HistoryEvent} from '../../interface/history.types.ts';
import {quorateSpans} from '../../interface/quorum-time.ts';
import {clip, complement, lengthOf} from '../../interface/spans.ts';
import {runTimeline, type Span, aroundPhase} from '../../interface/timeline.ts';
import type {ClaimAnswer, Case} from './answer.types.ts';
import {type LimitedOutage, unlessTimeIsAssumed} from '../doubts/assumed-times.ts';
import type {MomentaryClaim} from './claims.ts';
import {commandAnswer} from './command-answer.ts';
import {downSpans, downtimeOf, hasStoppedIn} from '../harm/downtime.ts';
import {
	unlessFasterWouldHold,
	waitBehindHarm,
	waitBehindMemberships,
	waitBehindOutage,
} from '../doubts/faster-times.ts';
import {unlessBootIsLeftOut} from '../doubts/guest-boot.ts';
import {isMeasured, measuredAnswer} from './measured-answers.ts';
import {lengthText} from '../harm/outages.ts';
import {longestLossOfQuorum} from '../harm/quorum-loss.ts';
import {splitBrainAnswer} from '../harm/split-brains.ts';
import {guestsText, named} from '../words.ts';
import {isReset, resetNodes} from '../harm/incidents.ts';
import {HARM_MS} from '../thresholds.ts';
import {slowestMs, timeMs} from '../../../model/network/times.ts';

export function runningAnswer(claim: Exclude<Claim, MomentaryClaim>, one: Case): ClaimAnswer {
	if (isMeasured(claim)) {
		return measuredAnswer(claim, one);
	}
	switch (claim.kind) {
		case 'reset':
			return resetAnswer(claim.nodes, one);
		case 'memberships':
			return membershipAnswer(claim.countMax, one);
		case 'without-quorum':
			return quorumAnswer(claim.durationMsMax, one);
		case 'downtime':
		case 'stall':
			return guestsAnswer(claim, one);
		case 'split-brain':
			return splitBrainAnswer(watchedSpan(one).fromMs, one);
		case 'command':
			return commandAnswer(claim, one);
	}
}

const statusOf = (isMet: boolean): ClaimAnswer['status'] => (isMet ? 'pass' : 'fail');

const middleOf = ({fromMs, toMs}: Span): number => (fromMs + toMs) / 2;

/** A limit is kept or missed only if it is so with any plausible time of a boot or a fence. */
function withAnyTime(
	answer: ClaimAnswer,
	one: Case,
	outages: readonly LimitedOutage[],
): ClaimAnswer {
	const tooLong = outages.filter(({spareMs}) => spareMs < 0);
	return answer.status === 'fail'
		? unlessFasterWouldHold(
				answer,
				tooLong.map(outage => waitBehindOutage(one, outage)),
			)
		: unlessTimeIsAssumed(answer, one, outages);
}

function resetAnswer(wanted: readonly DeviceId[], one: Case): ClaimAnswer {
	const resets = sinceFirstStep(one).filter(isReset);
	const nodes = resetNodes(resets);
	const unwanted = resets.filter(({node}) => !wanted.includes(node));
	const answer = {
		status: statusOf(nodes.length === wanted.length && nodes.every(node => wanted.includes(node))),
		found: `${named(nodes)} ${nodes.length > 1 ? 'were' : 'was'} reset`,
		failedAtMs: (unwanted[0] ?? one.mark).atMs,
	};
	return wanted.every(node => nodes.includes(node))
		? unlessFasterWouldHold(
				answer,
				unwanted.map(({atMs}) => waitBehindHarm(one, atMs)),
			)
		: answer;
}

function membershipAnswer(countMax: number, one: Case): ClaimAnswer {
	const counts = new Map<string, Map<string, number>>();
	for (const event of sinceFirstStep(one)) {
		if (event.kind === 'membership') {
			const rings = counts.get(event.node) ?? new Map<string, number>();
			counts.set(
				event.node,
				rings.set(`${event.ringId.representative}.${event.ringId.seq}`, event.atMs),
			);
		}
	}
	const [most] = [...counts].sort(([, a], [, b]) => b.size - a.size);
	const measured = most?.[1].size ?? 0;
	const answer = {
		status: statusOf(measured <= countMax),
		found: most === undefined ? 'there was none' : `${most[0]} went through ${measured}`,
		measured,
	};
	const blamed = [...counts.values()]
		.filter(({size}) => size > countMax)
		.map(rings => waitBehindMemberships(one, {timesMs: [...rings.values()], countMax}));
	return unlessFasterWouldHold(answer, blamed);
}

/** Whether the time that a limit covers ended before the cluster had settled, so that an outage might have ended by itself. */
const isCutOff = ({run, healedMs}: Case): boolean =>
	run.endedEarly === true && healedMs === undefined;

/** An outage counts in full, as a guest's does. */
function quorumAnswer(durationMsMax: number, one: Case): ClaimAnswer {
	const {network, run, mark} = one;
	const timeline = runTimeline(network, run);
	const watched = watchedSpan(one);
	const last = complement(quorateSpans(timeline), watched).find(
		span => hadBegun(span, one) && mark.atMs <= span.toMs,
	);
	if (last?.toMs === watched.toMs && lengthOf(last) >= HARM_MS.outage) {
		return {
			status: isCutOff(one) && lengthOf(last) <= durationMsMax ? 'unknown' : 'fail',
			found: `no node had quorum for ${formatDurationMs(lengthOf(last))}, and it had not come back`,
			failedAtMs: mark.atMs,
		};
	}
	const longest = longestLossOfQuorum(timeline.nodes, {...watched, toMs: last?.toMs ?? mark.atMs});
	const measured = lengthOf(longest);
	const answer = {
		status: statusOf(measured <= durationMsMax),
		found:
			measured === 0
				? 'there was quorum all the time'
				: `there was no quorum for ${formatDurationMs(measured)}`,
		measured,
		failedAtMs: middleOf(longest),
	};
	return withAnyTime(
		answer,
		one,
		measured === 0 ? [] : [{span: longest, spareMs: durationMsMax - measured}],
	);
}

const GUEST_WORDS = {
	downtime: {none: 'no guest stopped', some: 'had no disk for'},
	stall: {none: 'no disk stalled', some: 'stalled for'},
};

/** The outages that began before the expectation, the longest first. */
function guestOutages(kind: 'downtime' | 'stall', one: Case) {
	const {network, run} = one;
	const watched = watchedSpan(one);
	const isCounted = ({fromMs}: Span): boolean =>
		one.expectation.since === undefined || fromMs >= watched.fromMs;
	const bootMs = timeMs(network, 'guest-boot');
	return downtimeOf(network, run)
		.guests.flatMap(guest =>
			clip(
				(kind === 'downtime' ? downSpans(network, run, guest) : guest.hung).filter(isCounted),
				watched,
			)
				.filter(span => hadBegun(span, one) && lengthOf(span) >= HARM_MS.outage)
				.map(span => {
					const hasStopped = kind === 'downtime' && hasStoppedIn(guest, span);
					return {
						name: guest.name,
						span,
						hasStopped,
						longestMs: lengthOf(span) + (hasStopped ? bootMs : 0),
					};
				}),
		)
		.sort((a, b) => b.longestMs - a.longestMs);
}

/**
 * Judges a limit on guests' downtime or stalls. An outage counts in full, even if it goes on after the expectation. If
 * only the repair ends it, its length is unknown.
 */
function guestsAnswer(
	{kind, durationMsMax}: Extract<Claim, {kind: 'downtime' | 'stall'}>,
	one: Case,
): ClaimAnswer {
	const {network, mark} = one;
	const watched = watchedSpan(one);
	const outages = guestOutages(kind, one);
	const [longest] = outages;
	if (longest === undefined) {
		return {status: 'pass', found: GUEST_WORDS[kind].none, measured: 0};
	}
	const told = (some: typeof outages): string => {
		const names = some.map(({name}) => name);
		const what = some.some(({hasStopped}) => hasStopped) ? 'stopped for' : GUEST_WORDS[kind].some;
		return `${guestsText(network, names)} ${what} ${lengthText(some)}`;
	};
	const open = outages.filter(({span}) => span.toMs === watched.toMs);
	if (open[0] !== undefined) {
		const isCutShort = isCutOff(one) && longest.longestMs <= durationMsMax;
		return {
			status: isCutShort ? 'unknown' : 'fail',
			found: `${told(open)} and had not come back`,
			failedAtMs: mark.atMs,
		};
	}
	const tooLong = outages.filter(({longestMs}) => longestMs > durationMsMax);
	const shown = tooLong.length > 0 ? tooLong : outages;
	const isBootLeftOut =
		longest.hasStopped &&
		tooLong.length === 0 &&
		lengthOf(longest.span) + slowestMs(network, 'guest-boot') > durationMsMax;
	const answer = {
		status: statusOf(tooLong.length === 0),
		found: `${told(shown)}${isBootLeftOut ? ' plus the guest’s own boot' : ''}`,
		measured: longest.longestMs,
		failedAtMs: middleOf(longest.span),
	};
	const limited = outages.map(({name, span, longestMs}) => ({
		guest: name,
		span,
		spareMs: durationMsMax - longestMs,
	}));
	const timed = withAnyTime(answer, one, limited);
	return kind === 'downtime' ? unlessBootIsLeftOut(timed, one, limited) : timed;
}

/** Whether an outage began before the expectation. The next step starts at the same simulated instant, so the order decides. */
function hadBegun({fromMs}: Span, {run, mark, events}: Case): boolean {
	if (fromMs !== mark.atMs) {
		return fromMs < mark.atMs;
	}
	const isChange = (event: HistoryEvent): boolean =>
		event.atMs === fromMs &&
		((event.kind === 'daemon' && event.state !== 'started') ||
			(event.kind === 'fault' && event.action === 'start'));
	return events.some(isChange) || !run.events.some(isChange);
}

/** The time in which outages count. It ends with the repair, unless the expectation comes after that. */
function watchedSpan(one: Case): Span {
	const {network, run, mark} = one;
	const {repairMs, toMs: endMs} = runTimeline(network, run);
	return {
		fromMs: (sinceFirstStep(one)[0] ?? mark).atMs,
		toMs: one.healedMs ?? (mark.atMs <= repairMs ? repairMs : endMs),
	};
}

/**
 * Returns the events that an expectation covers. If targets are taken in turn, a turn begins at the last expectation
 * of the previous turn.
 */
function sinceFirstStep({run, events, expectation: {turn, since}}: Case): readonly HistoryEvent[] {
	const turns = new Map(run.expectations?.map(one => [one.moment, one.turn]));
	// A step `run` is judged like an expectation, but it is no `expect`.
	const runSteps = new Set(
		run.expectations
			?.filter(({claims}) => claims.some(claim => 'way' in claim && claim.way === 'once'))
			.map(({moment}) => moment),
	);
	const lastTurn = events.findLast(
		event => turn !== undefined && event.kind === 'expectation' && turns.get(event.moment) !== turn,
	);
	const begin =
		lastTurn ??
		events.find(
			event => since !== undefined && event.kind === 'expectation' && !runSteps.has(event.moment),
		) ??
		aroundPhase(run.events, 'faults').during[0];
	return events.filter(({seq}) => seq >= (begin?.seq ?? 0));
}
