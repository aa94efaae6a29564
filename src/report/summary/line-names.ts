/** Names the parts that a line of the table stands for. */
import {joined} from '../../core/text.ts';
import {coveringFailureId, failureKind, nameInId} from '../../model/network/failure-ids.ts';
import type {Tone} from './answer.types.ts';
import {
	alternatives,
	failuresPhrase,
	kindName,
	partName,
	type Phrase,
	plainPhrase,
	VAGUE_KINDS,
} from '../../outcome/words/failure-names.ts';
import {rolePhrase} from '../../outcome/words/role-names.ts';
import {listStoppedWork} from '../../outcome/words/short-cells.ts';
import {losesQuorum} from '../../outcome/quorum.ts';
import type {Row} from '../../outcome/row.schema.ts';

/** Failures of one kind of part. */
type Kind = readonly [Row, ...Row[]];

/**
 * How a kind of part is named. With `every`, the text is a kind such as `switch`, and the line stands for all of that kind. With `counted`, it is
 * a number of parts such as `7 cables`.
 */
type PartName = Phrase & {readonly form: 'every' | 'counted' | 'several' | 'single'};

export const isHardware = (row: Row): boolean =>
	!['daemon', 'cold-start'].includes(failureKind(row));

/** A daemon is not named beside hardware whose failure does the same, unless it costs quorum and its server does not. */
export function nameLine(kinds: readonly Kind[], all: readonly Row[], tone: Tone): string {
	const keepsQuorum = (id: string): boolean => all.some(row => row.id === id && !losesQuorum(row));
	const isNamed = (row: Row): boolean =>
		isHardware(row) || (losesQuorum(row) && keepsQuorum(coveringFailureId(row.id)));
	const named = kinds.filter(rows => rows.some(isNamed));
	const shown = named.length > 0 ? named : kinds;
	// Parts that stop some work are named, since “other” would not say which of them the line is about.
	const isAllClear = tone === 'pass' && listStoppedWork(kinds.flat()).length === 0;
	const [node, otherNode] = shown.flat().filter(row => row.part === 'node');
	const owner = node === undefined || otherNode !== undefined ? null : nameInId(node);
	return partsText(
		shown.map(
			rows => namePartOf(owner, rows) ?? partText(rows, all, isAllClear && shown.flat().length > 2),
		),
	);
}

/** Beside the only node of a line, its own part is `its Ceph cable` or `its tunnel server`. */
function namePartOf(node: string | null, [row, other]: Kind): PartName | null {
	const kind = failureKind(row);
	const isOwn =
		kind === 'overlay-server' ? row.title.endsWith(` on ${node}`) : row.role?.node === node;
	const words = ['its', row.role?.use, kindName(kind, 1)].filter(Boolean).join(' ');
	return isOwn && other === undefined ? {...plainPhrase(words), form: 'single'} : null;
}

/** Writes `any switch or cable` and `one of 2 switches or 7 cables`, with each opening once. */
function partsText(parts: readonly PartName[]): string {
	const together = (form: PartName['form'], opening: string): readonly Phrase[] => {
		const texts = parts.filter(part => part.form === form).map(({text}) => text);
		return texts.length === 0
			? []
			: [{text: `${opening} ${joined(texts, 'or')}`, hasOr: texts.length > 1}];
	};
	const named = parts.filter(({form}) => form === 'several' || form === 'single');
	const all = [...named, ...together('every', 'any'), ...together('counted', 'one of')];
	const hasInnerList = all.some(({hasOr}) => hasOr) || named.some(({form}) => form === 'several');
	return all.length > 2 && hasInnerList
		? all.map(({text}) => text).join('; ')
		: alternatives(all).text;
}

/** An all-clear counts the parts that it covers, so that it speaks of none that the design leaves out. Nodes are all in the design. */
function partText(rows: Kind, all: readonly Row[], isCounted: boolean): PartName {
	const kind = partName(rows[0]);
	const isEvery = rows.length === all.filter(row => partName(row) === kind).length;
	if (rows.length > 1 && !VAGUE_KINDS.has(kind)) {
		if (isCounted && (kind !== 'node' || (!isEvery && rows.length > 2))) {
			const things = `${isEvery ? '' : 'other '}${kindName(kind, rows.length)}`;
			return {...plainPhrase(`${rows.length} ${things}`), form: 'counted'};
		}
		if (isEvery) {
			return {...plainPhrase(kindName(kind, 1)), form: 'every'};
		}
	}
	const [first, ...others] = rows;
	const phrase =
		rolePhrase(rows, all) ??
		failuresPhrase([withShortTitle(first), ...others.map(withShortTitle)], all);
	return {...phrase, form: rows.length > 1 ? 'several' : 'single'};
}

const withShortTitle = (row: Row): Row =>
	failureKind(row) === 'provider' ? {...row, title: `network ${nameInId(row)}`} : row;
