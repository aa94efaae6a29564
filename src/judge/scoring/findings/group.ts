/** Groups flaws by their cause, so that one cause is one finding. `causes.ts` says which flaws belong together. */
import {CAUSES, causeOf} from './causes.ts';
import {type CauseKind, checkOf, type Flaw, gravestFirst, hasCause} from './flaw.ts';
import type {Surroundings} from './relations.ts';
import {groupBy} from '../../../core/group-by.ts';
import {memoize} from '../../../core/memoize.ts';
import {uniq} from 'es-toolkit/array';

/** The flaws of one finding. */
export type FlawGroup = {
	/** The finding has its id and its words. */
	readonly lead: Flaw;
	/** All flaws, the lead first. */
	readonly flaws: readonly Flaw[];
	/** Those that the lead explains, the gravest first. */
	readonly symptoms: readonly Flaw[];
};

/** The groups keep the order of their first flaws. */
export function groupFlaws(around: Surroundings): readonly FlawGroup[] {
	const {flaws} = around;
	const relates =
		(own: Flaw, relation: 'follows' | 'explains') =>
		(other: Flaw): boolean =>
			other !== own &&
			(causeOf(own)[relation] ?? []).some(test =>
				typeof test === 'string'
					? hasCause(other, test) && isCertain(other) && isCertain(own)
					: test(other, own, around),
			);
	// Of two flaws that repeat each other, the gravest or the first leads.
	const follows =
		(own: Flaw) =>
		(other: Flaw): boolean =>
			relates(own, 'follows')(other) &&
			(!relates(other, 'follows')(own) ||
				(gravestFirst(other, own) || flaws.indexOf(other) - flaws.indexOf(own)) < 0);
	const leadOf: (own: Flaw) => Flaw = memoize(
		(own: Flaw) =>
			flaws
				.filter(follows(own))
				.map(leadOf)
				.filter(lead => mayFollow(own, lead))
				.sort(mostTellingFirst)[0] ?? own,
	);
	const leads = new Map(flaws.map(found => [found, leadOf(found)]));
	const symptomsOf = new Map<Flaw, readonly Flaw[]>();
	for (const cause of flaws
		.filter(found => causeOf(found).explains !== undefined)
		.sort(inTableOrder)) {
		const symptoms = uniq([...leads.values()]).filter(relates(cause, 'explains'));
		const [taken, lead] = [[...symptoms, cause], leads.get(cause) ?? cause];
		// A cause that has joined an unrelated finding explains nothing.
		if (symptoms.length > 0 && taken.includes(lead)) {
			flaws
				.filter(found => taken.includes(leads.get(found) ?? found))
				.forEach(found => leads.set(found, cause));
			symptomsOf.set(cause, symptoms.toSorted(mostTellingFirst));
		}
	}
	return [...groupBy(flaws, found => leads.get(found) ?? found)].map(([lead, members]) => {
		const symptoms = symptomsOf.get(lead) ?? [];
		return {lead, symptoms, flaws: uniq([lead, ...symptoms, ...members])};
	});
}

/** Of flaws that are equally grave, failures say more than a check. */
const mostTellingFirst = (a: Flaw, b: Flaw): number =>
	gravestFirst(a, b) || Number(b.rows.length > 0) - Number(a.rows.length > 0);

/** A note of a check without an answer is not open, but no more certain for that. */
const isCertain = (found: Flaw): boolean => !found.isOpen && checkOf(found)?.status !== 'unknown';

/** What blocks joins only what blocks as surely. A risk joins a note only if that is about failures. */
const mayFollow = (own: Flaw, lead: Flaw): boolean =>
	own.state === 'blocks'
		? gravestFirst(lead, own) <= 0
		: own.state === 'note' || lead.state !== 'note' || lead.rows.length > 0;

const KINDS = Object.keys(CAUSES) as readonly CauseKind[];

const rankOf = (found: Flaw): number =>
	KINDS.findIndex(
		kind => hasCause(found, kind) && CAUSES[kind]?.explains === causeOf(found).explains,
	);

const inTableOrder = (a: Flaw, b: Flaw): number => rankOf(a) - rankOf(b);
