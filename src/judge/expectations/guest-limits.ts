/** Judges `downtimeMax`, which limits all the time that a guest's users lose, and `stopMax` and `stallMax`, which limit its longest stop and wait. */
import type {Claim} from '../../engines/interface/expectation.types.ts';
import type {ClaimAnswer} from './answer.types.ts';
import {type CountedOutage, judgeOutages, listCounted} from './outage-limits.ts';
import type {Covered} from './covered.ts';
import type {Disruption} from '../../outcome/outcome.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {assumedWords} from '../../engines/readings/reach.ts';
import {figuresByGuest} from './by-guest.ts';
import {groupBy} from '../../core/group-by.ts';
import {guestsText, lengthText} from '../../engines/readings/words.ts';
import {inState} from '../../outcome/disruptions.ts';
import {lengthOf} from '../../engines/interface/spans.ts';
import {listDowntimes, listHangs, listStops} from '../../outcome/history/downtimes.ts';
import {oneOrMany} from '../../core/text.ts';
import {orderedEvents} from './positions.ts';
import {partition, uniq} from 'es-toolkit/array';
import {readDisruptions} from '../../outcome/history/read.ts';
import {runTimeline} from '../../engines/interface/timeline.ts';
import {slowestMs, timeMs} from '../../model/network/times.ts';
import {subjectOf} from '../../engines/readings/claims.ts';
import {sumBy} from 'es-toolkit/math';
import {unlessUsersAreUnwatched} from './doubts/unwatched-users.ts';

/** A guest whose writes have failed has waited for its disk in vain. */
export function judgeStallLimit(limitMs: number, covered: Covered): ClaimAnswer {
	const {network, run} = covered;
	const entries = [
		...listHangs(network, run),
		...inState(readDisruptions(network, run), 'read-only'),
	];
	return judgeGuests(listCounted(entries, limitMs, covered), covered, {
		none: 'no disk stalled',
		describeState: () => 'stalled for',
	});
}

/**
 * A test's last limit on downtime also covers what the repair sets off, such as a container's way back. It does not with a given watch,
 * or with `since`, which leaves out faults that the repair ends too. Such a pass says where it ends.
 */
export function judgeDowntimeLimit(
	claim: Extract<Claim, {kind: 'downtime' | 'stall'}>,
	covered: Covered,
): ClaimAnswer {
	const [limitMs, judge] = [
		claim.durationMsMax,
		claim.isOfStops === true ? judgeStops : judgeTotals,
	];
	const {network, run, end, span, expectation} = covered;
	const answer = judge(limitMs, covered);
	const later = orderedEvents(run).filter(({seq}) => seq > end.seq);
	const next = later.find(({kind}) => ['fault', 'daemon', 'config', 'phase'].includes(kind));
	if (answer.status !== 'pass' || next?.kind !== 'phase' || next.phase !== 'faults') {
		return answer;
	}
	const watched = {...covered.watched, toMs: runTimeline(network, run).toMs};
	const afterRepair = judge(limitMs, {...covered, watched, end: later.at(-1) ?? end});
	if (afterRepair.status !== 'fail') {
		return answer;
	}
	const lastLimit = run.expectations?.findLast(({claims}) =>
		claims.some(other => subjectOf(other) === subjectOf(claim)),
	);
	return span.needsSettling && lastLimit === expectation && expectation.since === undefined
		? {...afterRepair, found: `after the repair, ${afterRepair.found}`}
		: {...answer, found: `${answer.found} before the repair`};
}

function judgeStops(limitMs: number, covered: Covered): ClaimAnswer {
	const stops = listCounted(listStops(covered.network, covered.run), limitMs, covered);
	return judgeGuests(stops, covered, {none: 'no guest stopped', describeState});
}

function judgeTotals(limitMs: number, covered: Covered): ClaimAnswer {
	const outages = withTotals(
		listCounted(listDowntimes(covered.network, covered.run), limitMs, covered),
		limitMs,
	);
	const answer = judgeGuests(outages, covered, {none: 'no guest was down', describeState});
	const spareMs = new Map(outages.map(outage => [outage.name, outage.spareMs]));
	return unlessUsersAreUnwatched(answer, covered, {
		spareMsOf: guest => spareMs.get(guest) ?? limitMs,
		outages,
	});
}

/** Gives each outage the figures of all that its guest had. The longest outage of the worst guest comes first. */
function withTotals(outages: readonly CountedOutage[], limitMs: number): readonly CountedOutage[] {
	return [...groupBy(outages, ({name}) => name).values()]
		.flatMap(own => {
			const longestMs = sumBy(own, outage => outage.longestMs);
			const figures = {
				longestMs,
				spareMs: limitMs - longestMs,
				laterMs: sumBy(own, ({laterMs = 0}) => laterMs),
				total: {
					outageCount: own.length,
					stopCount: own.filter(({stoppedMs}) => stoppedMs !== undefined).length,
				},
			};
			return own.map(outage => ({...outage, ...figures}));
		})
		.sort((a, b) => b.longestMs - a.longestMs || lengthOf(b.span) - lengthOf(a.span));
}

function describeState(entries: readonly Disruption[], guestCount: number): string {
	const [first] = entries;
	const was = oneOrMany(guestCount, 'was', 'were');
	const isAlike = entries.every(({state}) => state === first?.state);
	if (isAlike && first?.state === 'down') {
		return 'stopped for';
	}
	if (isAlike && first?.state === 'unreachable') {
		return `${was} unreachable for`;
	}
	return entries.every(({state, cause}) => state === 'paused' && cause.kind !== 'node-frozen')
		? 'had no disk for'
		: `${was} down for`;
}

type Words = {readonly none: string; readonly describeState: typeof describeState};

function judgeGuests(
	outages: readonly CountedOutage[],
	covered: Covered,
	words: Words,
): ClaimAnswer {
	const answer = judgeOutages(outages, covered, some =>
		describeOutages(covered.network, some, words),
	);
	const [open, ended] = partition(
		outages.filter(({isOpen, spareMs}) => isOpen || spareMs < 0),
		({isOpen}) => isOpen,
	);
	const hit = uniq([...open, ...ended].map(({name}) => name));
	const unbounded = new Set(open.map(({name}) => name));
	const [worst] = [...open, ...ended];
	return {
		...answer,
		hit,
		...(worst && {longestOutage: {guest: worst.name, state: worst.entry.state}}),
		...figuresByGuest(
			hit,
			ended.flatMap(({name, longestMs}) => (unbounded.has(name) ? [] : [[name, longestMs]])),
		),
	};
}

function describeOutages(network: Network, all: readonly CountedOutage[], words: Words): string {
	const [first] = all;
	if (first === undefined) {
		return words.none;
	}
	// Within a limit on the total, a guest that lost much less had another reason, such as a stall.
	const isKept = first.total !== undefined && first.spareMs >= 0 && !first.isOpen;
	const outages = all.filter(({longestMs}) => !isKept || longestMs >= first.longestMs / 2);
	const names = uniq(outages.map(({name}) => name));
	const entries = outages.map(({entry}) => entry);
	const who = guestsText(network, names);
	if (first.isOpen && entries.every(({state}) => state === 'read-only')) {
		return `the writes of ${who} failed, and no restart followed`;
	}
	const {outageCount = 1} = first.total ?? {};
	const cutOff = outages.filter(({entry}) => entry.state === 'unreachable');
	return [
		`${who} ${words.describeState(entries, names.length)} ${lengthText(outages)}`,
		outageCount > 1 ? ` in ${outageCount} outages` : '',
		first.isOpen ? ' and had not come back' : '',
		mayMissWithBoot(network, first) ? ' plus the guest’s own boot' : '',
		assumedWords(network, uniq(cutOff.map(({name}) => name))),
	].join('');
}

const mayMissWithBoot = (network: Network, {entry, isOpen, spareMs}: CountedOutage): boolean =>
	entry.state === 'down' &&
	!isOpen &&
	spareMs >= 0 &&
	spareMs < slowestMs(network, 'guest-boot') - timeMs(network, 'guest-boot');
