/** Finds the minimal cut sets, from forecast and simulation: the smallest sets of failures that cause an event, such as lost quorum or a stopped guest. */
import {uniq} from 'es-toolkit/array';
import {memoize} from '../../../core/memoize.ts';
import {
	QUORUM_EVENTS,
	type QuorumLossEvent,
	caseKey,
	findCase,
	type SearchForecast,
	EVENT_OF,
} from '../exhaustive.ts';
import type {CaseVerdict, CaseVerdicts} from './verdicts.ts';
import type {Failure} from '../../../outcome/catalogue/failure.types.ts';
import {isSmallPart} from '../../../outcome/catalogue/failures.ts';
import type {WorkloadEvent} from '../../../outcome/forecast/workload/subjects.ts';
import {hasBit} from '../../../outcome/forecast/bits.ts';
import {getOrCreate} from '../../../core/get-or-create.ts';

type Evidence = 'static' | 'simulated';

export type Cut = {
	/** The indexes of the failures, in ascending order. */
	readonly elements: readonly number[];
	readonly evidence: Evidence;
};

export type EventCuts = {
	readonly event: QuorumLossEvent | WorkloadEvent;
	/** The store or guest, or `null` if the event is about quorum. */
	readonly subject: string | null;
	/** Guests that the same failures stop share one list. */
	readonly cuts: readonly Cut[];
};

export type FoundCut = Omit<EventCuts, 'cuts'> & Cut;

/** Whether the case causes the event. A membership that never settles counts as having no quorum. */
export function causesEvent({outcome, isSplit}: CaseVerdict, event: QuorumLossEvent): boolean {
	return event === 'split-brain' ? isSplit : EVENT_OF[outcome] === event;
}

export type CutSetRequest = {
	readonly verdicts: CaseVerdicts;
	readonly forecast: SearchForecast;
	readonly elements: readonly Failure[];
	/** Whether the design has corosync. */
	readonly hasQuorum: boolean;
};

type CutQuestion = Pick<FoundCut, 'event' | 'subject'> & {
	/** Questions with the same key have the same answer. */
	readonly key: string;
	/** Returns the evidence that a case causes the event, or `null` if it does not. */
	readonly evidenceIn: (verdict: CaseVerdict) => Evidence | null;
	/** The sets of three failures that cause the event according to the forecast. */
	readonly triples: readonly (readonly number[])[];
};

/**
 * Returns the cut sets of each event. Smaller sets come first, and among equal ones those with the fewest small parts, such as daemons.
 * An event that happens even without a failure has none.
 */
export function findCutSets(request: CutSetRequest): readonly EventCuts[] {
	const {verdicts, elements} = request;
	const known = new Map<string, readonly Cut[]>();
	const findCuts = (question: CutQuestion): readonly Cut[] =>
		question.evidenceIn(findCase(verdicts, [])) === null
			? cutsFor(question, verdicts).toSorted(
					(a, b) =>
						a.elements.length - b.elements.length ||
						countSmallParts(a, elements) - countSmallParts(b, elements),
				)
			: [];
	return questionsOf(request).map(question => {
		const {event, subject, key} = question;
		return {event, subject, cuts: getOrCreate(known, key, () => findCuts(question))};
	});
}

function questionsOf({
	forecast: {subjects, triples},
	hasQuorum,
	verdicts,
}: CutSetRequest): readonly CutQuestion[] {
	const distinct = uniq([...verdicts.values()].map(({troubles}) => troubles)).filter(
		({size}) => size > 0,
	);
	const triplesOf = (event: number) =>
		triples.filter(({caused}) => hasBit(caused, event)).map(({elements}) => elements);
	return [
		...(hasQuorum ? QUORUM_EVENTS : []).map((event, index): CutQuestion => ({
			event,
			subject: null,
			key: event,
			evidenceIn: verdict => (causesEvent(verdict, event) ? verdict.evidence : null),
			triples: triplesOf(subjects.length + index),
		})),
		...subjects.map(({event, name}, subject): CutQuestion => {
			const own = triplesOf(subject);
			return {
				event,
				subject: name,
				key: `${distinct.map(troubles => troubles.get(subject)).join()} ${own.join(' ')}`,
				evidenceIn: ({troubles}) => troubles.get(subject) ?? null,
				triples: own,
			};
		}),
	];
}

function cutsFor({evidenceIn, triples}: CutQuestion, verdicts: CaseVerdicts): readonly Cut[] {
	const cuts = new Map<number, Cut>();
	const small = [...verdicts.values()]
		.map(({elements}) => elements)
		.filter(({length}) => length < 3);
	for (const elements of [...small, ...triples]) {
		const verdict = verdicts.get(caseKey(elements));
		const evidence = verdict === undefined ? 'static' : evidenceIn(verdict);
		// Sets have three elements at most, so these are all of their proper subsets.
		const hasSubset = (element: number, index: number): boolean =>
			cuts.has(caseKey([element])) || cuts.has(caseKey(elements.toSpliced(index, 1)));
		if (evidence !== null && !elements.some(hasSubset)) {
			cuts.set(caseKey(elements), {elements, evidence});
		}
	}
	return [...cuts.values()];
}

function countSmallParts(cut: Cut, elements: readonly Failure[]): number {
	return cut.elements.filter(number => isSmallPart(elements[number])).length;
}

/** A set is listed once for every guest that it stops, which with hundreds of guests makes a file of a hundred megabytes. */
const LISTED_IN_FULL_MAX = 50_000;

/** Chooses the cut sets to list. If there are very many, a guest's set is left out where quorum or storage has the same one. */
export function listedCuts(all: readonly EventCuts[]): readonly FoundCut[] {
	const isFolded = countCuts(all) > LISTED_IN_FULL_MAX;
	const causes = new Set(
		all
			.filter(({event}) => isFolded && event !== 'service-down')
			.flatMap(({cuts}) => cuts.map(({elements}) => elements.join())),
	);
	const withoutCauses = memoize((cuts: readonly Cut[]) =>
		cuts.filter(({elements}) => elements.length === 1 || !causes.has(elements.join())),
	);
	return all.flatMap(({event, subject, cuts}) =>
		(event === 'service-down' ? withoutCauses(cuts) : cuts).map(cut => ({event, subject, ...cut})),
	);
}

export function countCuts(all: readonly EventCuts[]): number {
	return all.reduce((sum, {cuts}) => sum + cuts.length, 0);
}
