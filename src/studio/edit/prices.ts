/** Turns what was typed into a price field into an edit of all the equal parts that it stands for. */
import {parsePrice} from '../../core/money.ts';
import type {DesignSpec} from '../../model/design/design.types.ts';
import {refuseEdit} from '../../model/edit/spec.ts';
import type {StudioEdit} from './edit.types.ts';

type TypedPrice = {
	/** The typed price. An empty text removes the price. */
	readonly text: string;
	/** The currency of a bare number. */
	readonly currency: string;
};

type Pieces = readonly {readonly places: readonly string[]}[];

const A_MONTH = /\s*(?:(?:\/|per |a )\s*mo(?:nth)?|monthly)$/i;
const RENTED_SECTIONS: ReadonlySet<string> = new Set(['servers', 'uplinks', 'cables']);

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
		.filter(term => !A_MONTH.test(term))
		.map(term => readAmount(term, currency));
	const [rent, ...moreRents] = terms
		.filter(term => A_MONTH.test(term))
		.map(term => readAmount(term.replace(A_MONTH, ''), currency));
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
		const paths = places
			.map(place => place.split('.'))
			.filter(([section = '', name = '']) => Object.hasOwn(sections.get(section) ?? {}, name));
		const rentable = paths.filter(([section = '']) => RENTED_SECTIONS.has(section));
		if (rent !== undefined && rentable.length === 0) {
			refuseEdit(
				'Only servers, uplinks and cables can have a monthly price. Write what it costs to buy.',
			);
		}
		return [
			...setAtFirst(paths, 'price', price && `${price.amount} ${price.currency}`),
			...setAtFirst(rentable, 'monthlyPriceEur', rent?.amount),
		];
	});
	return {kind: 'set', settings};
}

function readAmount(text: string, currency: string) {
	const written = /^[\d\s.,'’]+$/.test(text) ? `${text} ${currency}` : text;
	const [, thousands, rest] = /^\D*(\d{1,3})\.(\d{3})\D*$/.exec(text) ?? [];
	return (
		parsePrice(written) ??
		parsePrice(written.toUpperCase()) ??
		refuseEdit(
			thousands === undefined
				? 'This is not a price. Write it like `9800`, `9800 USD` or `89 a month`.'
				: `The dot could be a decimal point. For thousands, write \`${thousands}${rest}\`.`,
		)
	);
}

/** A part with several places, such as an array and its controllers, has its whole price at the first. */
const setAtFirst = (paths: readonly (readonly string[])[], key: string, value: unknown) =>
	paths.map((path, index) => ({path: [...path, key], value: index === 0 ? value : undefined}));
