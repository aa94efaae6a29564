/** Judges the limits, which are about the whole time from the first step to the end of their watch. */
import {isSubset, uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../core/ids.ts';
import {formatDurationMs} from '../../core/units.ts';
import type {Claim} from '../../engines/interface/expectation.types.ts';
import type {HistoryEvent} from '../../engines/interface/history.types.ts';
import {quorateSpans} from '../../engines/interface/quorum-time.ts';
import {
	clip,
	complement,
	lengthOf,
	middleOf,
	underWayAt,
	longestMsOf,
} from '../../engines/interface/spans.ts';
import {inTimeOrder, runTimeline, type Span} from '../../engines/interface/timeline.ts';
import type {ClaimAnswer, Case} from './answer.types.ts';
import {type CountedClaim, limitsData, subjectOf} from '../../engines/readings/claims.ts';
import {judgeLostData} from './lost-data-answer.ts';
import type {LimitedOutage} from './doubts/assumed-times.ts';
import {unlessLate} from './deadline.ts';
import {cutShort} from './kept-answer.ts';
import {downSpans, downtimeOf, hasStoppedIn} from '../../engines/readings/harm/downtime.ts';
import {
	unlessFasterWouldHold,
	waitBehindHarm,
	waitBehindMemberships,
	waitBehindOutage,
} from './doubts/faster-times.ts';
import {lengthText} from '../../engines/readings/harm/outages.ts';
import {longestLossOfQuorum} from '../../engines/readings/harm/quorum-loss.ts';
import {guestsText, formatNameList} from '../../engines/readings/words.ts';
import {isReset, listResetNodes} from '../../engines/readings/harm/incidents.ts';
import {HARM_MS} from '../../engines/readings/thresholds.ts';
import {slowestMs, timeMs} from '../../model/network/times.ts';
import {figuresByGuest} from './by-guest.ts';
import {unlessSlowerWouldMiss} from './doubts/slower-times.ts';
import {listReadOnlySpans} from '../../engines/readings/harm/read-only.ts';
import {counted} from '../../core/text.ts';
import {isFaultStart} from '../../engines/interface/events.ts';
import {getOrCreate} from '../../core/get-or-create.ts';
import {ofKind} from '../../core/of-kind.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {splitBrainFailure, splitBrainsIn} from '../../engines/readings/harm/split-brains.ts';
import {twoSidedQuorums} from '../../engines/readings/harm/splits.ts';

/** An expectation, with the part of the history that one of its limits covers. */
type Covered = Case & {
	readonly covering: readonly HistoryEvent[];
	/** The last of those events. */
	readonly end: HistoryEvent;
	/** The time in which outages count. An outage that has begun by the end counts in full, up to a `heal` or the repair. */
	readonly watched: Span;
};

export function judgeLimitClaim(claim: CountedClaim, context: Case): ClaimAnswer {
	const answer = countedAnswer(claim, context);
	return answer.status === 'pass' ? {...answer, ...cutShort(context, claim)} : answer;
}

function countedAnswer(claim: CountedClaim, given: Case): ClaimAnswer {
	const {network, run, mark, span} = given;
	const covering = [...span.before, mark, ...span.watchOf(claim)];
	const [begin = mark, end = mark] = [covering[0], covering.at(-1)];
	const {repairMs, toMs: runEndMs} = runTimeline(network, run);
	const toMs = span.endsInHeal ? end.atMs : end.atMs <= repairMs ? repairMs : runEndMs;
	const covered = {...given, covering, end, watched: {fromMs: begin.atMs, toMs}};
	if (limitsData(claim)) {
		const isCounted = (outage: Span): boolean =>
			outage.fromMs >= begin.atMs && hadBegun(outage, covered);
		return judgeLostData(claim, given, {watched: covered.watched, isCounted});
	}
	switch (claim.kind) {
		case 'reset':
			return resetAnswer(claim.nodes, covered);
		case 'memberships':
			return membershipAnswer(claim.countMax, covered);
		case 'without-quorum':
			return quorumAnswer(claim.durationMsMax, covered);
		case 'downtime':
			return unlessWritesFailed(downtimeAnswer(claim, covered), covered);
		case 'stall':
			return guestsAnswer(claim, covered);
		case 'split-brain':
			return judgeSplitBrainClaim(network, run, {fromMs: begin.atMs, end});
	}
}

const statusOf = (isMet: boolean): ClaimAnswer['status'] => (isMet ? 'pass' : 'fail');

/** A limit is kept or missed only if it is so with any plausible time of a boot or a fence. */
function withAnyTime(
	answer: ClaimAnswer,
	context: Case,
	outages: readonly (LimitedOutage & {readonly hasStopped?: boolean})[],
): ClaimAnswer {
	const booting = outages.filter(({hasStopped}) => hasStopped === true);
	const tooLong = outages.filter(({spareMs}) => spareMs < 0);
	return answer.status === 'fail'
		? unlessFasterWouldHold(
				answer,
				tooLong.map(outage => waitBehindOutage(context, outage)),
			)
		: unlessSlowerWouldMiss(answer, context, {outages, booting});
}

/** An expected reset is due at the expectation's moment, or at its deadline if that is earlier. */
function resetAnswer(wanted: readonly DeviceId[], covered: Covered): ClaimAnswer {
	const due = listResetNodes(covered.span.before);
	const isMissing = wanted.some(node => !due.includes(node));
	const resets = covered.covering.filter(isReset);
	const nodes = listResetNodes(resets);
	const unwanted = resets.filter(({node}) => !wanted.includes(node));
	const isLate = isMissing && isSubset(nodes, wanted);
	const answer = {
		status: statusOf(!isMissing && unwanted.length === 0),
		found: `${formatNameList(nodes)} ${nodes.length > 1 ? 'were' : 'was'} reset${isLate ? ', but too late' : ''}`,
		...(unwanted.length > 0 && {hit: listResetNodes(unwanted)}),
		failedAtMs: (unwanted[0] ?? covered.mark).atMs,
	};
	const arrivals = wanted.map(node => {
		const {atMs = -Infinity} = resets.find(reset => reset.node === node) ?? {};
		const afterMs = Math.max(0, atMs - covered.mark.sinceMs);
		return {atMs, late: {found: `${node} was reset only after ${formatDurationMs(afterMs)}`}};
	});
	return unlessFasterWouldHold(
		unlessLate(answer, covered, arrivals),
		isMissing ? [] : unwanted.map(({atMs}) => waitBehindHarm(covered, atMs)),
	);
}

function membershipAnswer(countMax: number, covered: Covered): ClaimAnswer {
	const counts = new Map<string, Map<string, number>>();
	for (const {node, ringId, atMs} of ofKind(covered.covering, 'membership')) {
		getOrCreate(counts, node, () => new Map<string, number>()).set(
			`${ringId.representative}.${ringId.seq}`,
			atMs,
		);
	}
	const [most] = [...counts].sort(([, a], [, b]) => b.size - a.size);
	const measured = most?.[1].size ?? 0;
	const answer = {
		status: statusOf(measured <= countMax),
		found:
			most === undefined
				? 'the membership did not change'
				: `${most[0]} went through ${counted(measured, 'membership')}`,
		measured,
		failedAtMs: [...(most?.[1].values() ?? [])][countMax] ?? covered.mark.atMs,
	};
	const blamed = [...counts.values()]
		.filter(({size}) => size > countMax)
		.map(rings => waitBehindMemberships(covered, {timesMs: [...rings.values()], countMax}));
	return unlessFasterWouldHold(answer, blamed);
}

/** Whether the time that a limit covers ended before the cluster had settled, so that an outage might have ended by itself. */
const endedUnsettled = ({run, span}: Case): boolean => run.endedEarly === true && !span.endsInHeal;

/** The cause of an outage that does not end is best seen at the expectation's moment, if it had begun by then. */
const openAtMs = ({fromMs}: Span, {mark, end}: Covered): number =>
	fromMs <= mark.atMs ? mark.atMs : end.atMs;

/** Judges `withoutQuorumMax`. A loss of quorum that began in the covered time counts in full, even if it goes on after that. */
function quorumAnswer(durationMsMax: number, covered: Covered): ClaimAnswer {
	const {network, run, end, watched} = covered;
	const timeline = runTimeline(network, run);
	const last = complement(quorateSpans(timeline), watched).find(
		span => hadBegun(span, covered) && end.atMs <= span.toMs,
	);
	if (last?.toMs === watched.toMs && lengthOf(last) >= HARM_MS.outage) {
		return {
			status: endedUnsettled(covered) && lengthOf(last) <= durationMsMax ? 'unknown' : 'fail',
			found: `no node had quorum for ${formatDurationMs(lengthOf(last))}, and it had not come back`,
			failedAtMs: openAtMs(last, covered),
		};
	}
	const longest = longestLossOfQuorum(timeline.nodes, {...watched, toMs: last?.toMs ?? end.atMs});
	const measured = lengthOf(longest);
	const answer = {
		status: statusOf(measured <= durationMsMax),
		found:
			measured === 0
				? 'there was quorum all the time'
				: `no node had quorum for ${formatDurationMs(measured)}`,
		measured,
		failedAtMs: middleOf(longest),
	};
	return withAnyTime(
		answer,
		covered,
		measured === 0 ? [] : [{span: longest, spareMs: durationMsMax - measured}],
	);
}

const GUEST_WORDS = {
	downtime: {none: 'no guest stopped', some: 'had no disk for'},
	stall: {none: 'no disk stalled', some: 'stalled for'},
};

/** The outages that began within the span, the longest first. */
function guestOutages(kind: 'downtime' | 'stall', covered: Covered) {
	const {network, run, watched} = covered;
	const isCounted = ({fromMs}: Span): boolean =>
		covered.expectation.since === undefined || fromMs >= watched.fromMs;
	const bootMs = timeMs(network, 'guest-boot');
	return downtimeOf(network, run)
		.guests.flatMap(guest =>
			clip(
				(kind === 'downtime' ? downSpans(network, run, guest) : guest.hung).filter(isCounted),
				watched,
			)
				.filter(span => hadBegun(span, covered) && lengthOf(span) >= HARM_MS.outage)
				.map(span => {
					const hasStopped = kind === 'downtime' && hasStoppedIn(guest, span);
					return {
						guest: guest.name,
						span,
						hasStopped,
						longestMs: lengthOf(span) + (hasStopped ? bootMs : 0),
					};
				}),
		)
		.sort((a, b) => b.longestMs - a.longestMs);
}

/**
 * Judges a limit on guests' downtime or stalls. An outage counts in full, even if it goes on after the span. If
 * only the repair ends it, its length is unknown.
 */
function guestsAnswer(
	{kind, durationMsMax}: Extract<Claim, {kind: 'downtime' | 'stall'}>,
	covered: Covered,
): ClaimAnswer {
	const {network, watched} = covered;
	const outages = guestOutages(kind, covered);
	const [longest] = outages;
	if (longest === undefined) {
		return {status: 'pass', found: GUEST_WORDS[kind].none, measured: 0};
	}
	const describeOutages = (some: typeof outages): string => {
		const names = some.map(({guest}) => guest);
		const what = some.some(({hasStopped}) => hasStopped) ? 'stopped for' : GUEST_WORDS[kind].some;
		return `${guestsText(network, names)} ${what} ${lengthText(some)}`;
	};
	const open = outages.filter(({span}) => span.toMs === watched.toMs);
	const tooLong = outages.filter(({longestMs}) => longestMs > durationMsMax);
	const hit = uniq([...open, ...tooLong].map(({guest}) => guest));
	const ended = tooLong.filter(({guest}) => open.every(outage => outage.guest !== guest));
	const ofGuests = {
		hit,
		...figuresByGuest(
			hit,
			ended.map(({guest, longestMs}) => [guest, longestMs]),
		),
	};
	if (open[0] !== undefined) {
		const isCutShort = endedUnsettled(covered) && longest.longestMs <= durationMsMax;
		return {
			status: isCutShort ? 'unknown' : 'fail',
			found: `${describeOutages(open)} and had not come back`,
			...ofGuests,
			failedAtMs: openAtMs(open[0].span, covered),
		};
	}
	const shown = tooLong.length > 0 ? tooLong : outages;
	const isBootLeftOut =
		longest.hasStopped &&
		tooLong.length === 0 &&
		lengthOf(longest.span) + slowestMs(network, 'guest-boot') > durationMsMax;
	const answer = {
		status: statusOf(tooLong.length === 0),
		found: `${describeOutages(shown)}${isBootLeftOut ? ' plus the guest’s own boot' : ''}`,
		measured: longest.longestMs,
		...ofGuests,
		failedAtMs: middleOf(longest.span),
	};
	const limited = outages.map(outage => ({...outage, spareMs: durationMsMax - outage.longestMs}));
	return withAnyTime(answer, covered, limited);
}

/**
 * A test's last limit on downtime also covers what the repair sets off, such as a container's way back. It does not with a given watch,
 * or with `since`, which leaves out faults that the repair ends too. Such a pass says where it ends.
 */
function downtimeAnswer(
	claim: Extract<Claim, {kind: 'downtime' | 'stall'}>,
	covered: Covered,
): ClaimAnswer {
	const {network, run, end, span, expectation} = covered;
	const answer = guestsAnswer(claim, covered);
	const later = inTimeOrder(run.events).filter(({seq}) => seq > end.seq);
	const next = later.find(({kind}) => ['fault', 'daemon', 'config', 'phase'].includes(kind));
	if (answer.status !== 'pass' || next?.kind !== 'phase' || next.phase !== 'faults') {
		return answer;
	}
	const watched = {...covered.watched, toMs: runTimeline(network, run).toMs};
	const afterRepair = guestsAnswer(claim, {...covered, watched, end: later.at(-1) ?? end});
	if (afterRepair.status !== 'fail') {
		return answer;
	}
	const lastLimit = run.expectations?.findLast(({claims}) =>
		claims.some(other => subjectOf(other) === 'downtime'),
	);
	return span.needsSettling && lastLimit === expectation && expectation.since === undefined
		? {...afterRepair, found: `after the repair, ${afterRepair.found}`}
		: {...answer, found: `${answer.found} before the repair`};
}

/** The return of a disk does not end the outage of a guest whose writes have failed. */
function unlessWritesFailed(answer: ClaimAnswer, {network, run, end}: Covered): ClaimAnswer {
	if (answer.status === 'fail') {
		return answer;
	}
	const names = [...listReadOnlySpans(network, run)].flatMap(([name, spans]) =>
		spans.some(underWayAt(end.atMs)) ? name : [],
	);
	const found = `the writes of ${guestsText(network, names)} failed, and no restart followed`;
	return names.length === 0 ? answer : {status: 'fail', found, failedAtMs: end.atMs};
}

/** Whether an outage began before the end of the span. The next step starts at the same simulated instant, so the order decides. */
function hadBegun({fromMs}: Span, {run, end, covering}: Covered): boolean {
	if (fromMs !== end.atMs) {
		return fromMs < end.atMs;
	}
	const isChange = (event: HistoryEvent): boolean =>
		event.atMs === fromMs &&
		((event.kind === 'daemon' && event.state !== 'started') || isFaultStart(event));
	return covering.some(isChange) || !run.events.some(isChange);
}

/** Judges `splitBrain: none`. A split brain may show late, so the faults so far are watched until the next one begins. */
export function judgeSplitBrainClaim(
	network: Network,
	run: ScenarioRun,
	{fromMs, end}: {readonly fromMs: number; readonly end: HistoryEvent},
): ClaimAnswer {
	const next = run.events.find(
		event =>
			event.kind === 'fault' &&
			event.action === 'start' &&
			event.seq > end.seq &&
			event.atMs >= end.atMs,
	);
	const within = {fromMs, toMs: next?.atMs ?? Infinity};
	const found = splitBrainsIn(network, run, within);
	if (found.length > 0) {
		return splitBrainFailure(found);
	}
	return {status: 'pass', found: noSplitWords(longestMsOf(twoSidedQuorums(network, run, within)))};
}

const noSplitWords = (overlapMs: number): string =>
	overlapMs === 0
		? 'there was no split brain'
		: `both sides had quorum for ${formatDurationMs(overlapMs)}, but Pacemaker starts nothing until it has fenced one`;
