/** What a step buys, with the speeds and lengths to order. */
import {uniq} from 'es-toolkit/array';
import {groupBy} from '../../core/group-by.ts';
import {formatLengthKm, formatRateBps} from '../../core/quantity-text.ts';
import {joined} from '../../core/text.ts';
import type {NextStep} from '../../judge/scoring/next-steps.ts';
import {speedText} from '../picture/links.ts';

type Parts = NonNullable<NextStep['parts']>;

/** Such as `1 switch and 5 cables, all 10 Gbit/s`, or `1 line between sites (800 m) at 25G and 5 cables at 1G/25G`. A step without `parts` has no speeds. */
export function describePurchase({toBuy, parts = []}: Pick<NextStep, 'toBuy' | 'parts'>): string {
	const partsByItem = [...groupBy(parts, ({kind}) => kind).values()];
	const items = toBuy.map((item, index) => item + describeLengths(partsByItem[index] ?? []));
	const ratesByItem = partsByItem.map(ratesOf);
	const [rateBps, ...otherRates] = ratesOf(parts);
	if (
		rateBps !== undefined &&
		otherRates.length === 0 &&
		ratesByItem.every(({length}) => length > 0)
	) {
		return `${joined(items)}${items.length > 1 ? ', all' : ' of'} ${formatRateBps(rateBps)}`;
	}
	return joined(
		items.map((item, index) => {
			const speeds = (ratesByItem[index] ?? []).map(speedText);
			return speeds.length === 0 ? item : `${item} at ${speeds.join('/')}`;
		}),
	);
}

const ratesOf = (parts: Parts): readonly number[] =>
	uniq(parts.flatMap(({rateBps}) => rateBps ?? [])).sort((a, b) => a - b);

/** Such as ` (800 m)`, or ` (2 of 450 m)` if the parts differ in length. */
function describeLengths(parts: Parts): string {
	const lengths = [
		...groupBy(
			parts.flatMap(({lengthKm}) => lengthKm ?? []),
			km => km,
		),
	].map(
		([km, {length}]) => `${length === parts.length ? '' : `${length} of `}${formatLengthKm(km)}`,
	);
	return lengths.length === 0 ? '' : ` (${lengths.join(', ')})`;
}
