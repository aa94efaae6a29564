/** Names the parts whose failure decides an answer: at most three kinds of them. */
import {groupBy} from '../../../core/group-by.ts';
import type {Row} from '../../impact/index.ts';
import {
	alternatives,
	anyOf,
	inSentence,
	partName,
	partsPhrase,
	plainPhrase,
	rolePhrase,
	withoutEchoingDaemons,
	withoutRepeatedKind,
} from '../../impact/words/index.ts';

const NAMES_MAX = 3;

/** Beyond this length, further parts are left to the table. */
const LENGTH_MAX = 56;

/** These usually share the fate of a device that is named, so they come after all other kinds. */
const MINOR_KINDS = ['uplink', 'cable', 'tunnel', 'daemon', 'cold-start'];

const rankOf = (row: Row): number => MINOR_KINDS.indexOf(partName(row));

/** The order of the design's lines does not change the text. */
const inOrder = (a: Row, b: Row): number =>
	rankOf(a) - rankOf(b) || a.id.length - b.id.length || Number(a.id > b.id) - Number(a.id < b.id);

/** Returns `switch1 or node pve1`, or `switch1 or a node’s Ceph cable`. Those in `others` come last. */
export function decidingParts(
	rows: readonly Row[],
	all: readonly Row[],
	others: readonly Row[] = [],
): string {
	const parts = withoutEchoingDaemons([
		...new Set([...rows.toSorted(inOrder), ...others.toSorted(inOrder)]),
	]).filter(row => row.class !== 'cold-start');
	const kinds = [...groupBy(parts, partName).values()];
	const isMixedFew = kinds.length > 1 && parts.length <= NAMES_MAX;
	const phrases = kinds.map(
		alike =>
			rolePhrase(alike, all) ??
			// A count would hide which providers are meant, so they are named however long that is.
			(isMixedFew || (partName(alike[0]) === 'provider' && alike.length <= NAMES_MAX)
				? anyOf(alike.map(nameOf))
				: partsPhrase(alike, all)),
	);
	const texts = phrases.map(({text}) => text);
	const fitting = phrases.filter(
		(_, index) => index === 0 || texts.slice(0, index + 1).join(', ').length <= LENGTH_MAX,
	);
	const isWhole = texts.length <= Math.min(NAMES_MAX, fitting.length + 1);
	return alternatives(
		isWhole
			? phrases
			: [...fitting.slice(0, NAMES_MAX - 1), plainPhrase('another part in the table')],
	).text;
}

const nameOf = (row: Row): string => inSentence(withoutRepeatedKind(row));
