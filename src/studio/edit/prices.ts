/** Turns what was typed into a price field into an edit of all the equal parts that it stands for. */
import {parsePrice, type Price, times, toAddedSincePriced} from '../../core/money.ts';
import type {DesignSpec} from '../../model/design/design.types.ts';
import {refuseEdit} from '../../model/edit/spec.ts';
import type {StudioEdit} from './edit.types.ts';

type TypedPrice = {
	/** The typed price. An empty text removes the price. */
	readonly text: string;
	/** The currency of a bare number. */
	readonly currency: string;
};

/** The equal parts. A place is an entry of the design that may hold a part's price, written as `SECTION.NAME`, such as `servers.node1`. */
type Pieces = readonly {readonly places: readonly string[]}[];

/** Matches the end of `89 a month`, `89 per month`, `89/mo` and `89 monthly`. */
const MONTHLY_SUFFIX = /\s*(?:(?:\/|per |a )\s*mo(?:nth)?|monthly)$/i;
const RENTABLE_SECTIONS: ReadonlySet<string> = new Set(['servers', 'uplinks', 'cables']);

/**
 * The text is a purchase price, a rent such as `89 a month`, or both with a `+` between them.
 * @throws RingproofError that says how to write it
 */
export function priceEdit(
	spec: DesignSpec,
	pieces: Pieces,
	{text, currency}: TypedPrice,
): StudioEdit {
	const terms = text === '' ? [] : text.split('+').map(term => term.trim());
	const [price, ...morePrices] = terms
		.filter(term => !MONTHLY_SUFFIX.test(term))
		.map(term => readAmount(term, currency));
	const [rent, ...moreRents] = terms
		.filter(term => MONTHLY_SUFFIX.test(term))
		.map(term => readAmount(term.replace(MONTHLY_SUFFIX, ''), currency));
	if (morePrices.length + moreRents.length > 0) {
		refuseEdit(
			'Write one purchase price and one monthly price at most, such as `500 + 89 a month`.',
		);
	}
	if (rent !== undefined && rent.currency !== 'EUR') {
		refuseEdit('Monthly prices are in euro only. Write it like `89 EUR a month`.');
	}
	const sections = new Map<string, unknown>(Object.entries(spec));
	const settings = pieces.flatMap(({places}) => {
		// A place whose entry the design does not have is left out, so that setting a price adds no entry.
		const paths = places
			.map(place => place.split('.'))
			.filter(([section = '', name = '']) => Object.hasOwn(sections.get(section) ?? {}, name));
		if (places.includes('quote.total') && rent === undefined) {
			return {path: ['quote'], value: price && {price: `${price.amount} ${price.currency}`}};
		}
		const rentable = paths.filter(([section = '']) => RENTABLE_SECTIONS.has(section));
		if (rent !== undefined && rentable.length === 0) {
			refuseEdit(
				'Only servers, uplinks and cables can have a monthly price. Write what it costs to buy.',
			);
		}
		return [
			...setAtFirst(paths, 'price', price && `${price.amount} ${price.currency}`),
			...setAtFirst(paths, 'addedSincePriced', undefined),
			...setAtFirst(rentable, 'monthlyPriceEur', rent?.amount),
		];
	});
	return {kind: 'set', settings};
}

/**
 * Puts a price on hardware that was added to these parts or taken from them since they were priced. The text is the price of
 * one `unit`, such as a NIC port. `prices` has the present price of each place.
 * @throws RingproofError that says how to write it
 */
export function changePriceEdit(
	prices: Readonly<Record<string, Price>>,
	{pieces, unit}: {readonly pieces: Pieces; readonly unit: string},
	{text, currency}: TypedPrice,
): StudioEdit {
	const each = readAmount(text, currency);
	const settings = pieces
		.flatMap(({places}) => places)
		.flatMap(place => {
			const price = prices[place];
			const {[unit]: count, ...others} = price?.unpriced ?? {};
			if (price === undefined || count === undefined) {
				return [];
			}
			if (each.currency !== price.currency) {
				refuseEdit(
					`The part’s price is in ${price.currency}. Write this one in ${price.currency} too.`,
				);
			}
			const amount = Number((price.amount + times(each, count).amount).toFixed(2));
			if (amount < 0) {
				refuseEdit('What was removed cannot cost more than the whole part did.');
			}
			const path = place === 'quote.total' ? ['quote'] : place.split('.');
			return [
				{path: [...path, 'price'], value: `${amount} ${price.currency}`},
				{path: [...path, 'addedSincePriced'], value: toAddedSincePriced(others)},
			];
		});
	return {kind: 'set', settings};
}

/** `$` means the design's currency if that is one of these, and else the US dollar. */
const DOLLARS: ReadonlySet<string> = new Set(['AUD', 'CAD', 'HKD', 'MXN', 'NZD', 'SGD', 'TWD']);

/** Reads one price, and gives a bare number the currency. `9.800` is refused with its own hint, since its dot could mean either. */
function readAmount(text: string, currency: string) {
	const dollar = DOLLARS.has(currency) ? currency : 'USD';
	const written = /^[\d\s.,'’]+$/.test(text)
		? `${text} ${currency}`
		: text.replace(/^\$|(?<=[\d\s])\$$/, dollar);
	const [, thousands, afterDot] = /^\D*(\d{1,3})\.(\d{3})\D*$/.exec(text) ?? [];
	const price = parsePrice(written) ?? parsePrice(written.toUpperCase());
	// Any word of three letters has the form of a currency, also `net`.
	return price !== undefined &&
		[currency, ...Intl.supportedValuesOf('currency')].includes(price.currency)
		? price
		: refuseEdit(
				thousands === undefined
					? 'This is not a price. Write it like `9800`, `9800 USD` or `89 a month`.'
					: `The dot could be a decimal point. For thousands, write \`${thousands}${afterDot}\`.`,
			);
}

/** Sets `key` at the first path, and removes it at the others. A part with several places, such as an array, has its whole price at the first. */
const setAtFirst = (paths: readonly (readonly string[])[], key: string, value: unknown) =>
	paths.map((path, index) => ({path: [...path, key], value: index === 0 ? value : undefined}));
