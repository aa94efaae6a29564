/** A failure's id holds the name of its part, so a part that was only renamed would count as a new failure. */
import {howWorse} from '../../impact/change.ts';
import type {Row} from '../../impact/consequence.types.ts';
import {partName} from '../../impact/failure-names.ts';
import type {Compared} from './changes.ts';

/** Gives each failure that is gone the id of one new failure of the same kind that costs the same. */
export function withRenamedParts<Judged extends Compared>(before: Judged, after: Compared): Judged {
	const gone = rowsOnlyIn(before, after);
	const newIds = new Map<string, string>();
	for (const row of rowsOnlyIn(after, before)) {
		const twin = gone.find(old => !newIds.has(old.id) && costsTheSame(old, row));
		if (twin !== undefined) {
			newIds.set(twin.id, row.id);
		}
	}
	const renamed = (id: string): string => newIds.get(id) ?? id;
	return {
		...before,
		consequences: before.consequences.map(row => ({...row, id: renamed(row.id)})),
		findings: before.findings.map(one => ({...one, failures: one.failures.map(renamed)})),
	};
}

function rowsOnlyIn(one: Compared, other: Compared): readonly Row[] {
	const ids = new Set(other.consequences.map(({id}) => id));
	return one.consequences.filter(({id}) => !ids.has(id));
}

const costsTheSame = (old: Row, row: Row): boolean =>
	partName(old) === partName(row) &&
	old.status === row.status &&
	old.cause === row.cause &&
	harmOf(old) === harmOf(row) &&
	howWorse(old, row) === null;

/** A short pause differs from run to run, and is left to `howWorse`. */
const harmOf = ({cells}: Row): string =>
	cells
		.filter(({consequence}) => consequence !== 'unnoticed' && consequence !== 'interrupted')
		.map(({aspect, consequence, count}) => `${aspect} ${consequence} ${count ?? 0}`)
		.join();
