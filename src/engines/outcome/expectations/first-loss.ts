/** Finds where a state that was true at its moment is first false in its watch. */
import type {HistoryEvent} from '../../interface/history.types.ts';
import {lengthOf} from '../../interface/spans.ts';
import {isSlight} from '../doubts/crippled.ts';
import {stepIdOf} from '../faults/fault-words.ts';
import {HARM_MS} from '../thresholds.ts';
import type {Case} from './answer.types.ts';
import {describesOutage, expectsHealth, type MomentaryClaim} from './claims.ts';
import type {Loss} from './kept-answer.ts';
import {faultsInForce} from './span.ts';
import {type Gap, gapsIn, type Stretch} from './truth.ts';

type Kept = {
	readonly claim: MomentaryClaim;
	readonly stretches: readonly Stretch[];
};

/**
 * A hand-over is too short to be a loss. An outage that came about under faults, such as `quorate: others`, may end with any of them.
 * From then on it is asked only at the last moments at which they are all in force again, and what it needs has to keep working while
 * other faults last.
 */
export function firstLoss(one: Case, {claim, stretches}: Kept): Loss | undefined {
	const {network, events, span} = one;
	const watch = span.watchOf(claim);
	const moment = events.length;
	const end = moment + watch.length;
	const causes = describesOutage(network, claim)
		? causesOf(events, cameAboutAt({claim, stretches}, moment))
		: [];
	const {lastMoments, lastOfAny} = causes.length === 0 ? NO_ENDS : endsOf(one, {watch, causes});
	const [owedUntil = end] = lastMoments;
	const covers = ({from, to}: Gap, position: number): boolean => from <= position && position < to;
	const falseOnes = stretches.filter(({status, from}) => status === 'false' && from > moment);
	const [loss] = [
		...gapsIn(falseOnes).filter(
			gap =>
				(gap.from <= owedUntil && lengthOf(gap) >= HARM_MS.outage) ||
				[owedUntil, ...lastMoments].some(position => covers(gap, position)),
		),
		...gapsIn(falseOnes.filter(({mayBeRecovery}) => mayBeRecovery !== true)).filter(
			gap => gap.from <= lastOfAny && lengthOf(gap) >= HARM_MS.noticed && gap.from > owedUntil,
		),
	].sort((a, b) => a.from - b.from);
	const [longest] = falseOnes
		.filter(({from}) => loss !== undefined && covers(loss, from) && from <= end)
		.sort((a, b) => lengthOf(b) - lengthOf(a));
	return loss && longest && {fromMs: loss.fromMs, why: longest.why};
}

/**
 * The position at which a state came about. A mere interruption, such as a stall of the guest's disk, brings nothing about: the guest is
 * then where it was before. Storage has no place to come from.
 */
function cameAboutAt({claim, stretches}: Kept, moment: number): number {
	const missed = stretches.filter(
		({status, from}) =>
			from <= moment && (expectsHealth(claim) ? status === 'false' : status !== 'true'),
	);
	const wasElsewhere = ({from, to}: Gap): boolean =>
		missed.some(one => one.mayBeRecovery === true && from <= one.from && one.from < to);
	const gaps = gapsIn(missed);
	const last = gaps.findLast(
		gap => claim.kind === 'storage' || !expectsHealth(claim) || wasElsewhere(gap),
	);
	return (last ?? gaps[0])?.to ?? 0;
}

/** The faults in force that may have brought about what came true at a position. */
function causesOf(events: readonly HistoryEvent[], since: number): readonly string[] {
	const begun = new Set(
		events.slice(0, since + 1).flatMap(event => (event.kind === 'fault' ? stepIdOf(event) : [])),
	);
	return graveFaults(events).filter(id => begun.has(id));
}

/** The ids of the faults in force after these events, without those that are too slight to take anything away. */
const graveFaults = (events: readonly HistoryEvent[]): readonly string[] =>
	faultsInForce(events).flatMap(fault => (isSlight(fault) ? [] : stepIdOf(fault)));

const NO_ENDS = {lastMoments: [], lastOfAny: 0};

/** Returns the positions at which all causes are in force for the last time before one ends, and the last at which any fault is. */
function endsOf(
	{events}: Case,
	{watch, causes}: {readonly watch: readonly HistoryEvent[]; readonly causes: readonly string[]},
) {
	const inForce = new Set(graveFaults(events));
	const missing = new Set<string>();
	const lastMoments: number[] = [];
	let lastOfAny = events.length;
	for (const [index, event] of watch.entries()) {
		const position = events.length + index;
		lastOfAny = inForce.size > 0 ? position : lastOfAny;
		if (event.kind === 'fault') {
			const [id, isEnd] = [stepIdOf(event), event.action === 'heal'];
			lastMoments.push(...(isEnd && causes.includes(id) && missing.size === 0 ? [position] : []));
			missing[isEnd && causes.includes(id) ? 'add' : 'delete'](id);
			inForce[isEnd ? 'delete' : 'add'](id);
		}
	}
	return {lastMoments, lastOfAny};
}
