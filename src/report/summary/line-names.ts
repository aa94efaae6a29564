/** Names the parts that a line of the short table stands for. */
import {joined} from '../../core/text.ts';
import {losesQuorum, type Row} from '../../judge/impact/index.ts';
import {
	alternatives,
	failuresPhrase,
	kindName,
	partName,
	type Phrase,
	plainPhrase,
	rolePhrase,
} from '../../judge/impact/words/index.ts';
import {coveringFailureId, failureKind, nameInId} from '../../model/network/failure-ids.ts';
import type {Tone} from './answer.types.ts';

/** Failures of one kind of part. */
type Kind = readonly [Row, ...Row[]];

/** `isEvery`: the text is a kind of part, such as `switch`, and the line stands for all of that kind. */
type PartName = Phrase & {readonly isEvery: boolean; readonly isSeveral: boolean};

export const isHardware = (row: Row): boolean =>
	!['daemon', 'cold-start'].includes(failureKind(row));

/** A daemon is not named beside hardware whose failure does the same, unless it costs quorum and its server does not. */
export function nameLine(kinds: readonly Kind[], all: readonly Row[], tone: Tone): string {
	const keepsQuorum = (id: string): boolean => all.some(row => row.id === id && !losesQuorum(row));
	const isNamed = (row: Row): boolean =>
		isHardware(row) || (losesQuorum(row) && keepsQuorum(coveringFailureId(row.id)));
	const named = kinds.filter(rows => rows.some(isNamed));
	return partsText((named.length > 0 ? named : kinds).map(rows => partText(rows, all, tone)));
}

/** Writes `any switch or cable` in place of `any switch or any cable`. */
function partsText(parts: readonly PartName[]): string {
	const kinds = parts.filter(({isEvery}) => isEvery).map(({text}) => text);
	const named = parts.filter(({isEvery}) => !isEvery);
	const all = [
		...named,
		...(kinds.length === 0 ? [] : [{text: `any ${joined(kinds, 'or')}`, hasOr: kinds.length > 1}]),
	];
	const hasInnerList = kinds.length > 1 || named.some(({isSeveral}) => isSeveral);
	return all.length > 2 && hasInnerList
		? all.map(({text}) => text).join('; ')
		: alternatives(all).text;
}

/** These words say too little to stand for a part without its name. */
const VAGUE_KINDS: ReadonlySet<string> = new Set([
	'server',
	'shared-risk',
	'array',
	'daemon',
	'cold-start',
	'together',
]);

function partText(rows: Kind, all: readonly Row[], tone: Tone): PartName {
	const kind = partName(rows[0]);
	const count = all.filter(row => partName(row) === kind).length;
	if (rows.length > 1 && !VAGUE_KINDS.has(kind)) {
		if (rows.length === count) {
			return {...plainPhrase(kindName(kind, 1)), isEvery: true, isSeveral: true};
		}
		// What is survived has one line for each kind, and comes last.
		if (rows.length > 2 && tone === 'pass') {
			return {...plainPhrase(`any other ${kindName(kind, 1)}`), isEvery: false, isSeveral: false};
		}
	}
	const [first, ...others] = rows;
	const phrase =
		rolePhrase(rows, all) ??
		failuresPhrase([withShortTitle(first), ...others.map(withShortTitle)], all);
	return {...phrase, isEvery: false, isSeveral: rows.length > 1};
}

const withShortTitle = (row: Row): Row =>
	failureKind(row) === 'provider' ? {...row, title: `network ${nameInId(row)}`} : row;
