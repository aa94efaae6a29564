/** Says in a few sentences which failures a finding covers, and what they cost. */
import {groupBy} from '../../core/group-by.ts';
import {capital, joined} from '../../core/text.ts';
import {failureKind, partInId} from '../../model/network/failure-ids.ts';
import {
	failuresText,
	inSentence,
	partName,
	withoutRedundantDaemons,
	withoutRepeatedKind,
} from './failure-names.ts';
import type {Row} from '../row.schema.ts';
import {comparedCost} from '../rows.ts';

type Rows = readonly [Row, ...Row[]];

/** The worst row comes first. `all` is the whole table. */
export function describeFailures([first, ...others]: Rows, all: readonly Row[]): string {
	const rest = withoutRedundantDaemons([first, ...others]).filter(row => row !== first);
	const cost = costText(first);
	const isSame = (row: Row): boolean =>
		!isPair(row) && familyOf(row) === familyOf(first) && costText(row) === cost;
	const named: Rows = [first, ...rest.filter(isSame)];
	const unnamed = groupBy(
		rest.filter(row => !isSame(row)),
		row => comparedCost(row, first),
	);
	const compared = (['similar', 'milder'] as const).flatMap(relation => {
		const families = [...groupBy(unnamed.get(relation) ?? [], familyOf).values()];
		const also = families.map(family => describeFamily(family, {named, all}));
		return also.length === 0 ? [] : `The result is ${relation} for ${joined(also)}.`;
	});
	// A failure that is worse in some respect gets a sentence of its own.
	const different = unnamed.get('different');
	const separateSentences = different === undefined ? [] : [describeFailures(different, all)];
	const opening = capital(describeCondition(first, failuresText(named, all)));
	return [`${opening}, ${cost}.`, ...compared, ...separateSentences].join(' ');
}

/** Such as `if switch1 fails`. `name` may stand for several failures of the row's kind. */
export const describeCondition = (row: Row, name = withoutRepeatedKind(row)): string =>
	row.class === 'cold-start'
		? `in a ${inSentence(name)}`
		: `if ${inSentence(name)} fail${isPair(row) ? 's at the same time' : 's'}`;

const isPair = (row: Row): boolean => failureKind(row) === 'together';

/** Returns a key for the failures that one phrase can name: parts of one kind, or daemons of one program. */
const familyOf = (row: Row): string =>
	failureKind(row) === 'daemon' ? `daemon/${partInId(row).detail ?? ''}` : partName(row);

function describeFamily(
	[first, ...others]: Rows,
	{named, all}: {readonly named: Rows; readonly all: readonly Row[]},
): string {
	const count = others.length + 1;
	if (isPair(first)) {
		return count === 1 ? first.title : `${count} other pairs of failures`;
	}
	const isTheRest =
		familyOf(first) === familyOf(named[0]) &&
		all.filter(row => familyOf(row) === familyOf(first)).length === named.length + count;
	if (isTheRest && count > 2 && ['node', 'switch', 'cable'].includes(partName(first))) {
		return `every other ${partName(first)}`;
	}
	return `${first.class === 'cold-start' ? 'a ' : ''}${inSentence(failuresText([first, ...others], all))}`;
}

/** Describes a row in words that follow "If pve1 fails,". */
export const costText = ({reason}: Row): string => reason ?? 'nothing stops';
