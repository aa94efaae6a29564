/** Finds each guest of a judgement in an earlier one. A guest that is gone is taken to have been renamed, as long as a new one is left to be it. */
import {onceEach} from '../../../core/once-each.ts';
import type {Result} from '../result.types.ts';
import {howCostlier, type Subject, tableOf} from './subject-costs.ts';

type WithGuests = Pick<Result, 'consequences' | 'subjects'>;

/** The earlier guest for each present name. A new guest has none. */
export const earlierGuests = (
	before: WithGuests,
	after: WithGuests,
): ReadonlyMap<string, Subject> => known(before)(after);

export const guestsOf = ({subjects, consequences}: WithGuests): readonly Subject[] =>
	(subjects?.guests ?? []).map(guest => ({...guest, table: tableOf(consequences)}));

const known = onceEach((before: WithGuests) =>
	onceEach((after: WithGuests) => {
		const gone = new Map(guestsOf(before).map(guest => [guest.name, guest]));
		const found = new Map<string, Subject>();
		for (const fits of MATCHES) {
			for (const now of guestsOf(after).filter(({name}) => !found.has(name))) {
				const old = [...gone.values()].find(one => fits(one, now));
				if (old !== undefined) {
					found.set(now.name, old);
					gone.delete(old.name);
				}
			}
		}
		return found;
	}),
);

type Match = (old: Subject, now: Subject) => boolean;

const isNoWorse: Match = (old, now) =>
	[...now.table.rows.values()].every(row =>
		(['guests', 'users'] as const).every(aspect => howCostlier(old, now, {row, aspect}) === null),
	);

const costsTheSame: Match = (old, now) =>
	old.disks === now.disks && isNoWorse(old, now) && isNoWorse(now, old);

/** From the surest match to the last resort. A new name hides no harm, because the guests that are left over are paired too. */
const MATCHES: readonly Match[] = [
	(old, now) => old.name === now.name,
	(old, now) => old.server === now.server && costsTheSame(old, now),
	costsTheSame,
	isNoWorse,
	(old, now) => old.server === now.server,
	() => true,
];
