/**
 * Judges the limits on how long something may be away. A disruption that began in the covered time counts in full, even if it goes on after
 * that. If only a repair ends it, its length is unknown, and it exceeds every limit.
 */
import type {ClaimAnswer} from './answer.types.ts';
import {type Covered, beganIn, hadBegunBy, statusOf} from './covered.ts';
import type {Disruption} from '../../outcome/outcome.types.ts';
import {HARM_MS} from '../../engines/readings/thresholds.ts';
import type {LimitedOutage} from './doubts/assumed-times.ts';
import type {Network} from '../../model/network/network.types.ts';
import {
	actedSpanOf,
	listDowntimes,
	listHangs,
	listQuorumLosses,
	stoppedMsOf,
} from '../../outcome/history/downtimes.ts';
import {clip, lengthOf, middleOf} from '../../engines/interface/spans.ts';
import {figuresByGuest} from './by-guest.ts';
import {formatDurationMs} from '../../core/units.ts';
import {guestsText, lengthText} from '../../engines/readings/words.ts';
import {inState, spanOf, about, laterMsOf} from '../../outcome/disruptions.ts';
import {orderedEvents} from './positions.ts';
import {partition, uniq} from 'es-toolkit/array';
import {readDisruptions} from '../../outcome/history/read.ts';
import {runTimeline} from '../../engines/interface/timeline.ts';
import {slowestMs, timeMs} from '../../model/network/times.ts';
import {subjectOf} from '../../engines/readings/claims.ts';
import {unlessFasterWouldHold, waitBehindOutage} from './doubts/faster-times.ts';
import {unlessSlowerWouldMiss} from './doubts/slower-times.ts';

/** One subject's disruption, as far as a limit covers it. */
type Counted = LimitedOutage & {
	readonly entry: Disruption;
	readonly name: string;
	readonly longestMs: number;
	/** Whether it had not ended by itself. */
	readonly isOpen: boolean;
};

/** The longest comes first. */
function listCounted(
	entries: readonly Disruption[],
	limitMs: number,
	covered: Covered,
): readonly Counted[] {
	const {network, run, watched, end, expectation} = covered;
	return entries
		.filter(entry => hadBegunBy(run, end, entry))
		.filter(
			entry =>
				expectation.since === undefined || entry.subject === 'cluster' || beganIn(covered, entry),
		)
		.flatMap(entry =>
			clip([actedSpanOf(network, entry)], watched)
				.filter(span => lengthOf(span) >= HARM_MS.outage)
				.flatMap(span => {
					const isOpen = span.toMs === watched.toMs;
					const longestMs = (isOpen ? span.toMs : spanOf(entry).toMs) - span.fromMs;
					const counted = {
						entry,
						span,
						isOpen,
						longestMs,
						spareMs: limitMs - longestMs,
						laterMs: laterMsOf(entry),
						stoppedMs: stoppedMsOf(entry),
					};
					return entry.ids.map(name => ({
						...counted,
						name,
						...(entry.subject === 'guest' && {guest: name}),
					}));
				}),
		)
		.sort((a, b) => b.longestMs - a.longestMs);
}

/** `describe` says what was found of some outages, which all have the same fate. */
function judgeOutages(
	outages: readonly Counted[],
	covered: Covered,
	describe: (some: readonly Counted[]) => string,
): ClaimAnswer {
	const {run, span, mark, end} = covered;
	const [longest] = outages;
	const open = outages.filter(({isOpen}) => isOpen);
	const tooLong = outages.filter(({spareMs}) => spareMs < 0);
	if (open[0] !== undefined) {
		// If the steps ended before the cluster had settled, the outage might have ended by itself.
		const isCutShort = run.endedEarly === true && !span.endsInHeal && tooLong.length === 0;
		return {
			status: isCutShort ? 'unknown' : 'fail',
			found: describe(open),
			// Its cause is best seen at the expectation's moment, if it had begun by then.
			failedAtMs: open[0].span.fromMs <= mark.atMs ? mark.atMs : end.atMs,
		};
	}
	const answer = {
		status: statusOf(tooLong.length === 0),
		found: describe(tooLong.length > 0 ? tooLong : outages),
		measured: longest?.longestMs ?? 0,
		...(longest && {failedAtMs: middleOf(longest.span)}),
	};
	// A limit is kept or missed only if it is so with any plausible time of a boot or a fence.
	return tooLong.length > 0
		? unlessFasterWouldHold(
				answer,
				tooLong.map(outage => waitBehindOutage(covered, outage)),
			)
		: unlessSlowerWouldMiss(answer, covered, {outages});
}

export function judgeQuorumLimit(limitMs: number, covered: Covered): ClaimAnswer {
	const {network, run} = covered;
	const losses = listCounted(listQuorumLosses(network, run), limitMs, covered);
	const answer = judgeOutages(losses, covered, ([first]) =>
		first === undefined
			? 'there was quorum all the time'
			: `no node had quorum for ${formatDurationMs(first.longestMs)}${first.isOpen ? ', and it had not come back' : ''}`,
	);
	// A stall that lasts longer with other timing waits for a vote, and so goes on without quorum.
	const stalls = inState(about(readDisruptions(network, run), 'quorum'), 'stalled');
	const whole = listCounted(stalls, limitMs, covered).map(stall => ({...stall, spareMs: limitMs}));
	return unlessSlowerWouldMiss(answer, covered, {outages: [], whole});
}

/** A guest whose writes have failed has waited for its disk in vain. */
export function judgeStallLimit(limitMs: number, covered: Covered): ClaimAnswer {
	const {network, run} = covered;
	const entries = [
		...listHangs(network, run),
		...inState(readDisruptions(network, run), 'read-only'),
	];
	return judgeGuests(listCounted(entries, limitMs, covered), covered, {
		none: 'no disk stalled',
		some: 'stalled for',
	});
}

/**
 * A test's last limit on downtime also covers what the repair sets off, such as a container's way back. It does not with a given watch,
 * or with `since`, which leaves out faults that the repair ends too. Such a pass says where it ends.
 */
export function judgeDowntimeLimit(limitMs: number, covered: Covered): ClaimAnswer {
	const {network, run, end, span, expectation} = covered;
	const downtimes = listDowntimes(network, run);
	const judgeUpTo = (upTo: Covered): ClaimAnswer =>
		judgeGuests(listCounted(downtimes, limitMs, upTo), upTo, {
			none: 'no guest stopped',
			some: 'had no disk for',
		});
	const answer = judgeUpTo(covered);
	const later = orderedEvents(run).filter(({seq}) => seq > end.seq);
	const next = later.find(({kind}) => ['fault', 'daemon', 'config', 'phase'].includes(kind));
	if (answer.status !== 'pass' || next?.kind !== 'phase' || next.phase !== 'faults') {
		return answer;
	}
	const watched = {...covered.watched, toMs: runTimeline(network, run).toMs};
	const afterRepair = judgeUpTo({...covered, watched, end: later.at(-1) ?? end});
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

function judgeGuests(
	outages: readonly Counted[],
	covered: Covered,
	words: Readonly<Record<'none' | 'some', string>>,
): ClaimAnswer {
	const {network} = covered;
	const describe = (some: readonly Counted[]): string => {
		const [first] = some;
		const who = guestsText(
			network,
			some.map(({name}) => name),
		);
		if (first === undefined) {
			return words.none;
		}
		if (first.isOpen && some.every(({entry}) => entry.state === 'read-only')) {
			return `the writes of ${who} failed, and no restart followed`;
		}
		const hasStopped = some.some(({entry}) => entry.state === 'down');
		const text = `${who} ${hasStopped ? 'stopped for' : words.some} ${lengthText(some)}`;
		if (first.isOpen) {
			return `${text} and had not come back`;
		}
		const mayMissWithBoot =
			first.entry.state === 'down' &&
			0 <= first.spareMs &&
			first.spareMs < uncountedBootMs(network);
		return mayMissWithBoot ? `${text} plus the guest’s own boot` : text;
	};
	const answer = judgeOutages(outages, covered, describe);
	const [open, ended] = partition(
		outages.filter(({isOpen, spareMs}) => isOpen || spareMs < 0),
		({isOpen}) => isOpen,
	);
	const hit = uniq([...open, ...ended].map(({name}) => name));
	const bounded = ended.filter(({name}) => open.every(outage => outage.name !== name));
	return {
		...answer,
		hit,
		...figuresByGuest(
			hit,
			bounded.map(({name, longestMs}) => [name, longestMs]),
		),
	};
}

const uncountedBootMs = (network: Network): number =>
	slowestMs(network, 'guest-boot') - timeMs(network, 'guest-boot');
