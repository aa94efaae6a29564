/** Names the parts whose failure decides an answer: at most three kinds of them. */
import {groupBy} from '../../../core/group-by.ts';
import type {Row} from '../../impact/index.ts';
import {
	alternatives,
	anyOfNames,
	inSentence,
	partName,
	partsPhrase,
	plainPhrase,
	rolePhrase,
	withoutRedundantDaemons,
	withoutRepeatedKind,
} from '../../impact/words/index.ts';

const NAMES_MAX = 3;

/** Beyond this length, further parts are left to the table. */
const LENGTH_MAX = 56;

/** These usually share the fate of a device that is named, so they come after all other kinds. */
const MINOR_KINDS = ['uplink', 'cable', 'tunnel', 'daemon', 'cold-start'];

const rankOf = (row: Row): number => MINOR_KINDS.indexOf(partName(row));

/** Sorts by kind and id, so that the text does not depend on the order in which the design lists its parts. */
const inOrder = (a: Row, b: Row): number =>
	rankOf(a) - rankOf(b) || a.id.length - b.id.length || Number(a.id > b.id) - Number(a.id < b.id);

/** Names the parts of `rows`, and then those of `others`: `switch1 or node pve1`, or `switch1 or a node’s Ceph cable`. `all` is the complete impact table. */
export function nameDecidingParts(
	rows: readonly Row[],
	all: readonly Row[],
	others: readonly Row[] = [],
): string {
	const parts = withoutRedundantDaemons([
		...new Set([...rows.toSorted(inOrder), ...others.toSorted(inOrder)]),
	]).filter(row => row.class !== 'cold-start');
	const kinds = [...groupBy(parts, partName).values()];
	const isMixedFew = kinds.length > 1 && parts.length <= NAMES_MAX;
	const phrases = kinds.map(
		sameKind =>
			rolePhrase(sameKind, all) ??
			// A count would hide which providers are meant, so they are named however long that is.
			(isMixedFew || (partName(sameKind[0]) === 'provider' && sameKind.length <= NAMES_MAX)
				? anyOfNames(sameKind.map(nameOf))
				: partsPhrase(sameKind, all)),
	);
	const texts = phrases.map(({text}) => text);
	const withinLength = phrases.filter(
		(_, index) => index === 0 || texts.slice(0, index + 1).join(', ').length <= LENGTH_MAX,
	);
	const namesAll = texts.length <= Math.min(NAMES_MAX, withinLength.length + 1);
	return alternatives(
		namesAll
			? phrases
			: [...withinLength.slice(0, NAMES_MAX - 1), plainPhrase('another part in the table')],
	).text;
}

const nameOf = (row: Row): string => inSentence(withoutRepeatedKind(row));
