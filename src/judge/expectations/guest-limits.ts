/** Judges `downtimeMax`, which limits all the time that a guest's users lose, and `stopMax` and `stallMax`, which limit its longest stop and wait. */
import {maxOf} from '../../core/lists.ts';
import type {Claim} from '../../engines/interface/expectation.types.ts';
import type {ClaimAnswer} from './answer.types.ts';
import {judgeOutages, listCounted} from './outage-limits.ts';
import type {Covered} from './covered.ts';
import {figuresByGuest} from './by-guest.ts';
import {groupBy} from '../../core/group-by.ts';
import {inState} from '../../outcome/disruptions.ts';
import {lengthOf} from '../../engines/interface/spans.ts';
import {listDowntimes, listHangs, listStops} from '../../outcome/history/downtimes.ts';
import type {CountedOutage} from './outage.types.ts';
import {orderedEvents} from './positions.ts';
import {partition, uniq} from 'es-toolkit/array';
import {readDisruptions} from '../../outcome/history/read.ts';
import {runTimeline} from '../../engines/interface/timeline.ts';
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
	return judgeGuests(listCounted(entries, limitMs, covered), covered);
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
	const lastLimit = run.expectations?.findLast(({claims}) =>
		claims.some(other => subjectOf(other) === subjectOf(claim)),
	);
	const coversRepair =
		span.needsSettling && lastLimit === expectation && expectation.since === undefined;
	return chooseAnswer([answer, afterRepair], coversRepair);
}

/** A limit that covers the repair has the figure of the whole run, also if it is kept. */
function chooseAnswer(
	[before, after]: readonly [ClaimAnswer, ClaimAnswer],
	coversRepair: boolean,
): ClaimAnswer {
	if (after.status === 'fail') {
		return coversRepair ? markRepair(after, 'after') : markRepair(before, 'before');
	}
	return coversRepair && after.status === 'pass' && longestMsOf(after) > longestMsOf(before)
		? markRepair(after, 'after')
		: before;
}

const longestMsOf = ({found}: ClaimAnswer): number =>
	found?.kind === 'outages'
		? maxOf(
				found.outages.map(({longestMs}) => longestMs),
				0,
			)
		: 0;

const markRepair = (answer: ClaimAnswer, repair: 'before' | 'after'): ClaimAnswer =>
	answer.found?.kind === 'outages' ? {...answer, found: {...answer.found, repair}} : answer;

function judgeStops(limitMs: number, covered: Covered): ClaimAnswer {
	const stops = listCounted(listStops(covered.network, covered.run), limitMs, covered);
	return judgeGuests(stops, covered);
}

function judgeTotals(limitMs: number, covered: Covered): ClaimAnswer {
	const outages = withTotals(
		listCounted(listDowntimes(covered.network, covered.run), limitMs, covered),
		limitMs,
	);
	const answer = judgeGuests(outages, covered);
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

function judgeGuests(outages: readonly CountedOutage[], covered: Covered): ClaimAnswer {
	const answer = judgeOutages(outages, covered, some => ({kind: 'outages', outages: some}));
	const [open, ended] = partition(
		outages.filter(({isOpen, spareMs}) => isOpen || spareMs < 0),
		({isOpen}) => isOpen,
	);
	const hit = uniq([...open, ...ended].map(({name}) => name));
	const unbounded = new Set(open.map(({name}) => name));
	return {
		...answer,
		hit,
		...figuresByGuest(
			hit,
			ended.flatMap(({name, longestMs}) => (unbounded.has(name) ? [] : [[name, longestMs]])),
		),
	};
}
