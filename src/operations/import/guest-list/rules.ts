/** Reads vSphere's rules for the placement of guests, as RVTools lists them. */
import {uniq} from 'es-toolkit/array';
import {groupsOf} from '../../../core/group-by.ts';
import type {ListedRule} from '../../../model/draft/guest-list.ts';
import {cellAt, type GuestTable} from './guest-table.ts';

const ANTI_AFFINITY = /^anti[ -]?affinity$/i;

/** A rule's guests are given by their places among the table's rows. Each cluster has its own rules. */
export function rulesIn({rows, columns}: GuestTable): readonly ListedRule[] {
	const memberships = rows.flatMap((row, guest) => {
		const kinds = entriesOf(cellAt(row, columns.ruleKinds));
		const text = cellAt(row, columns.ruleNames);
		// The name of a single rule may have commas.
		const names = kinds.length === 1 && text !== '' ? [text] : entriesOf(text);
		const cluster = [columns.datacenter, columns.cluster].map(at => cellAt(row, at)).join('/');
		if (names.length !== kinds.length) {
			// It is not known which rule is of which kind.
			return [{guest, cluster, name: text || kinds.join(', '), keepsApart: false}];
		}
		return names.map((name, index) => {
			return {guest, cluster, name, keepsApart: ANTI_AFFINITY.test(kinds[index] ?? '')};
		});
	});
	return groupsOf(memberships, ({cluster, name}) => `${cluster}/${name}`).map(members => ({
		name: members[0].name,
		keepsApart: members.every(({keepsApart}) => keepsApart),
		guests: uniq(members.map(({guest}) => guest)),
	}));
}

const entriesOf = (cell: string): readonly string[] =>
	cell.split(/ ?[,;] ?/).filter(entry => entry !== '');
