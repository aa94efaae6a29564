/** Compiles the prices into a separate table, so that a price never makes two equal parts differ. */
import {parsePrice, type Price, unpricedOf} from '../../../core/money.ts';
import {isMapping} from '../../../core/ranges.ts';
import type {ServerSpec} from '../../design/design.types.ts';
import type {Network} from '../network.types.ts';
import type {Compilation} from './compilation.ts';

export function compilePrices({
	spec,
}: Compilation): Pick<Network, 'prices' | 'lineRentsEur' | 'extras'> {
	const prices = Object.entries<unknown>({...spec, quote: {total: spec.quote}}).flatMap(
		([section, parts]) =>
			Object.entries(isMapping(parts) ? parts : {}).flatMap(([name, part]) => {
				const price = isMapping(part) ? priceOf(part) : undefined;
				return price === undefined ? [] : [[`${section}.${name}`, price] as const];
			}),
	);
	const rents = Object.entries({...spec.cables, ...spec.uplinks}).flatMap(
		([name, {monthlyPriceEur}]) =>
			monthlyPriceEur === undefined ? [] : [[name, monthlyPriceEur] as const],
	);
	const extras = Object.entries(spec.extras ?? {}).map(([name, {title, count = 1}]) => ({
		name,
		title,
		count,
	}));
	return {
		...(prices.length > 0 && {prices: Object.fromEntries(prices)}),
		...(rents.length > 0 && {lineRentsEur: Object.fromEntries(rents)}),
		...(extras.length > 0 && {extras}),
	};
}

function priceOf(
	part: Pick<ServerSpec, 'price' | 'addedSincePriced' | 'monthlyPriceEur'>,
): Price | undefined {
	// A rented server has no purchase price, and yet may have grown since its rent was given.
	const hasGrownRent = part.monthlyPriceEur !== undefined && part.addedSincePriced !== undefined;
	const written = part.price ?? (hasGrownRent ? '0 EUR' : undefined);
	const price = typeof written === 'string' ? parsePrice(written) : undefined;
	if (price === undefined) {
		return undefined;
	}
	const {amount, currency} = price;
	const unpriced = unpricedOf(part);
	return {amount, currency, ...(Object.keys(unpriced).length > 0 && {unpriced})};
}
