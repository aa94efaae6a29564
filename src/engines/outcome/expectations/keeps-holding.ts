/**
 * A short `within` can end before the cluster has noticed a fault, when everything still looks well. So what passed by
 * then has to keep holding until the scenario changes something else, or expects something else of the same subject.
 * The limits of the final expectations also cover the faults with a duration to their end.
 */
import {formatDurationMs} from '../../../core/units.ts';
import type {Claim} from '../../interface/expectation.types.ts';
import type {HistoryEvent} from '../../interface/history.types.ts';
import {inOrder} from '../../interface/timeline.ts';
import type {Case, ClaimAnswer} from './answer.types.ts';
import {contradiction, isMomentary, type MomentaryClaim} from './claims.ts';
import {stepIdOf} from '../faults/fault-words.ts';
import {mayChange} from './momentary-answers.ts';
import {runningAnswer} from './running-answers.ts';
import {followSituation} from '../situation.ts';
import {HARM_MS} from '../thresholds.ts';

/** The condition of the `waited` event that ends the time in which an expectation with `within` has to keep holding. */
export const NEXT_CHANGE = 'the next change, or the end of the steps';

/** Takes the place of `NEXT_CHANGE` if the cluster was still reacting to the last change. */
export const EARLY_CHANGE =
	'the next change, or the end of the steps, before the cluster had settled';

const isWatchEnd = (event: HistoryEvent): event is HistoryEvent & {readonly kind: 'waited'} =>
	event.kind === 'waited' && [NEXT_CHANGE, EARLY_CHANGE].includes(event.condition);

type Answers = ReadonlyMap<Claim, ClaimAnswer>;

/** An answer with the moment up to which its claim was watched. */
type LaterAnswer = ClaimAnswer & Pick<Case, 'mark'>;

/** Judges the claims that have passed again, with the time after their limit. Those that this cannot change are left out. */
export function laterAnswers(one: Case, answers: Answers): ReadonlyMap<Claim, LaterAnswer> {
	const {run, mark, expectation} = one;
	const after = inOrder(run.events.filter(({seq}) => seq > mark.seq));
	const end = after.findIndex(
		event => event.kind === 'waited' && event.covers?.includes(mark.moment) === true,
	);
	const limits = new Map([...answers].filter(([claim]) => isCounted(claim)));
	return new Map([
		...answersAfter(expectation.withinMs === null ? [] : untilNextChange(after), one, answers),
		...answersAfter(after.slice(0, end + 1), {...one, mark: {...mark, unended: []}}, limits),
	]);
}

function answersAfter(
	aftermath: readonly HistoryEvent[],
	one: Case,
	answers: Answers,
): ReadonlyMap<Claim, LaterAnswer> {
	const last = aftermath.at(-1);
	if (last === undefined) {
		return new Map();
	}
	const replaced = subjectsExpectedIn(aftermath, one);
	const passed = [...answers].filter(
		([claim, {status}]) => status === 'pass' && !replaced.has(subjectOf(claim)),
	);
	const unshaken = passed.flatMap(([claim, {measured}]) =>
		isMomentary(claim) && measured === 0 && expectsHealth(claim) ? claim : [],
	);
	const breaks = firstBreaks(unshaken, {...one, later: aftermath});
	const atEnd = {
		...one,
		mark: {...one.mark, atMs: last.atMs},
		events: [...one.events, ...aftermath],
	};
	const brokenAt = (atMs: number, against: string): ClaimAnswer => ({
		status: 'fail',
		found: `it held for only ${formatDurationMs(atMs - one.mark.sinceMs)}, and then ${against}`,
		failedAtMs: atMs,
		hasHeld: true,
	});
	const answerOf = (claim: Claim): ClaimAnswer | undefined => {
		if (isMomentary(claim)) {
			const first = breaks.get(claim);
			return first && brokenAt(first.atMs, first.against);
		}
		if (claim.kind === 'links') {
			const down = aftermath
				.filter(event => event.kind === 'knet-link')
				.find(({state}) => state === 'down');
			return down && brokenAt(down.atMs, `link ${down.link} of ${down.node} went down`);
		}
		return isCounted(claim) ? runningAnswer(claim, atEnd) : undefined;
	};
	const isCutShort = isWatchEnd(last) && last.condition === EARLY_CHANGE;
	const isOpen = (claim: Claim): boolean =>
		isMomentary(claim) ? unshaken.includes(claim) : claim.kind === 'links' || isCounted(claim);
	return new Map(
		passed.flatMap(([claim, first]) => {
			const later = answerOf(claim);
			const answer = later === undefined ? undefined : {...later, mark: atEnd.mark};
			if (isCutShort && isOpen(claim) && (answer ?? first).status === 'pass') {
				const cutShortMs = last.atMs - one.mark.sinceMs;
				return [[claim, {...first, mark: one.mark, ...answer, cutShortMs}] as const];
			}
			return answer === undefined ? [] : [[claim, answer] as const];
		}),
	);
}

/** The note on a pass that the cluster had too little time to contradict. */
export const cutShortWords = (cutShortMs: number): string =>
	`it was watched for only ${formatDurationMs(cutShortMs)}, and the cluster had not settled by then`;

type Break = {readonly atMs: number; readonly against: string};

/** Finds when each claim first stops being true among the later events, for longer than a hand-over takes, and the last reason. */
function firstBreaks(
	claims: readonly MomentaryClaim[],
	{network, events, later}: Pick<Case, 'network' | 'events' | 'later'>,
): ReadonlyMap<MomentaryClaim, Break> {
	const breaks = new Map<MomentaryClaim, Break>();
	const situation = followSituation(network);
	situation.read(events);
	for (const event of later) {
		const now = situation.see(event);
		for (const claim of claims.filter(one => mayChange(one, event))) {
			const known = breaks.get(claim);
			const against = contradiction(network, claim, now);
			if (against !== null) {
				breaks.set(claim, {atMs: known?.atMs ?? event.atMs, against});
			} else if (known !== undefined && event.atMs - known.atMs < HARM_MS.outage) {
				breaks.delete(claim);
			}
		}
	}
	return breaks;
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

const subjectOf = (claim: Claim): string =>
	'name' in claim ? `${claim.kind} ${claim.name}` : claim.kind;

/** Returns the events from the expectation to the next change. Runs of older releases do not record that change. */
function untilNextChange(after: readonly HistoryEvent[]): readonly HistoryEvent[] {
	const end = after.findIndex(isWatchEnd);
	const steps = after.slice(0, end + 1);
	// A fault with a duration ends without a step. One that comes and goes ends with the last of its events.
	const ends = new Map(
		steps.flatMap((event, index) => (event.kind === 'fault' ? [[stepIdOf(event), index]] : [])),
	);
	return steps.slice(0, Math.min(...ends.values()));
}

function subjectsExpectedIn(events: readonly HistoryEvent[], {run}: Case): ReadonlySet<string> {
	const moments = new Set(
		events.flatMap(event => (event.kind === 'expectation' ? event.moment : [])),
	);
	const expected = (run.expectations ?? []).filter(({moment}) => moments.has(moment));
	return new Set(expected.flatMap(({claims}) => claims.map(subjectOf)));
}
