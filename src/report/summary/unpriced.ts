/** Names what a total leaves out, by the kind of part. */
import {sumBy} from 'es-toolkit/math';
import {groupBy} from '../../core/group-by.ts';
import {joined} from '../../core/text.ts';
import {joinSentences} from '../../judge/checks/_sentences.ts';
import {titleAsClause} from '../../judge/scoring/findings/read.ts';
import {type HardwareItem, isItem} from './hardware.ts';
import {isQuote, isUnpriced, sumHardwarePrices} from './order.ts';

/** Counts by a noun such as `switch` or `GiB of memory`. With a quote, only what was added since has no price. */
export function countUnpriced(
	items: readonly HardwareItem[],
): readonly (readonly [string, number])[] {
	const parts = items.some(isQuote) ? [] : items.filter(isUnpriced);
	const added = Object.entries(sumHardwarePrices(items).outdatedBy).filter(
		([, count]) => count > 0,
	);
	const counts = [
		...parts.map(part => [nounOf(part), part.names.length] as const),
		...added.map(([unit, count]) => [unit.replace('× ', ''), count] as const),
	];
	return [...groupBy(counts, ([noun]) => noun)].map(([noun, same]) => [
		noun,
		sumBy(same, ([, count]) => count),
	]);
}

function nounOf({item, title, specification}: HardwareItem): string {
	if (isItem('extra', item)) {
		return titleAsClause({title: title || specification || item});
	}
	return isItem('switch', item) ? 'switch' : titleAsClause({title: item});
}

/** Puts the plural on the noun itself, as in `2 cables between sites`. A size such as `GiB of memory` has none. */
export function namePieces(count: number, name: string): string {
	const [, noun = name, rest = ''] = /^(.+?)( (?:between|to|of) .+)?$/.exec(name) ?? [];
	return /^Gi?B$/.test(noun) || count === 1
		? `${count} ${name}`
		: `${count} ${noun}${noun.endsWith('ch') ? 'es' : 's'}${rest}`;
}

/** One sentence, or `null` if everything has a price. `others` are parts that the list has no line for. */
export function describeUnpriced(
	items: readonly HardwareItem[],
	others: readonly string[] = [],
): string | null {
	const missing = [
		...countUnpriced(items).map(([noun, count]) => namePieces(count, noun)),
		...others,
	];
	const isOutdated = Object.values(sumHardwarePrices(items).outdatedBy).some(count => count < 0);
	return (
		joinSentences(
			missing.length > 0 && `There is no price yet for ${joined(missing)}.`,
			isOutdated && 'The sum still includes parts that were removed.',
		) || null
	);
}
