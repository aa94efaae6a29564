/** Amounts of money. Currencies are never converted. */
import {mapKeys} from 'es-toolkit/object';
import {sum} from 'es-toolkit/math';
import {groupBy} from './group-by.ts';
import {BLANK} from './units.ts';

export type Price = {
	readonly amount: number;
	/** The code of ISO 4217, such as `EUR`. */
	readonly currency: string;
	readonly unpriced?: Unpriced;
};

/** The hardware that has changed since a price was given, as counts by their unit, such as `GiB of memory` or `× NIC port`. A negative count was removed. */
export type Unpriced = Readonly<Record<string, number>>;

/**
 * Matches amounts such as `4200.50`, `4,200.50`, `4 200,50` and `4.200,50`. It refuses `4.200`, which YAML and English
 * read as 4.20.
 */
const AMOUNT = [
	String.raw`\d{1,9}(?:[.,](?:\d\d?|-))?`,
	String.raw`[1-9]\d{0,2}(?:,\d{3}){1,2}(?:\.\d\d?)?`,
	String.raw`[1-9]\d{0,2}(?:(?:${BLANK}|['’])\d{3}){1,2}(?:[.,](?:\d\d?|-))?`,
	String.raw`[1-9]\d{0,2}(?:\.\d{3}){1,2},(?:\d\d?|-)`,
].join('|');

/** The currency of each symbol. `$` and `¥` are left out, because they stand for several. */
const SYMBOLS: Readonly<Record<string, string>> = {
	'€': 'EUR',
	Euro: 'EUR',
	euro: 'EUR',
	'£': 'GBP',
	US$: 'USD',
};
const CURRENCY = String.raw`[A-Z]{3}|[€£]|[Ee]uro|US\$`;

/** Stored designs have such terms behind the amount: `9800 EUR + 128 GiB of memory`. They are read, and never written. */
const UNPRICED = String.raw` ([+-]) (\d{1,12}) ((?:×|Gi?B of)(?: [A-Za-z]+)+)`;

export const PRICE_PATTERN = new RegExp(
	`^(?:(?:${AMOUNT})${BLANK}?(?:${CURRENCY})|(?:${CURRENCY})${BLANK}?(?:${AMOUNT}))(?:${UNPRICED})*$`,
);

/** Parses a price such as `4200 EUR` or `€ 4,200.50`. Returns `undefined` for any other text. */
export function parsePrice(text: string): Price | undefined {
	if (!PRICE_PATTERN.test(text)) {
		return undefined;
	}
	const [currency = ''] = new RegExp(CURRENCY).exec(text) ?? [];
	const [units = '', cents = '0'] = amountIn(text)
		.split(/[.,](?=\d\d?(?!\d))/)
		.map(part => part.replace(/\D/g, ''));
	const terms = [...text.matchAll(new RegExp(UNPRICED, 'g'))].map(([, sign, count, unit = '']) => ({
		[unit]: Number(`${sign}${count}`),
	}));
	return {
		amount: Number(`${units}.${cents}`),
		currency: SYMBOLS[currency] ?? currency,
		...(terms.length > 0 && {unpriced: sumUnpriced(terms)}),
	};
}

export const amountIn = (text: string): string => text.replaceAll(new RegExp(UNPRICED, 'g'), '');

type Priced = {
	readonly price?: string | undefined;
	readonly addedSincePriced?: Readonly<Record<string, number>> | undefined;
};

/** What the price of a design's entry lacks. */
export const unpricedOf = ({price = '', addedSincePriced = {}}: Priced): Unpriced =>
	sumUnpriced([
		parsePrice(price)?.unpriced ?? {},
		mapKeys(addedSincePriced, (_, unit) => (/^Gi?B of /.test(unit) ? unit : `× ${unit}`)),
	]);

/** The value of `addedSincePriced` for this hardware, or `undefined` if there is none. */
export const toAddedSincePriced = (unpriced: Unpriced): Record<string, number> | undefined =>
	Object.keys(unpriced).length === 0
		? undefined
		: mapKeys(unpriced, (_, unit) => unit.replace('× ', ''));

/** Leaves out what cancels out. */
export function sumUnpriced(all: readonly Unpriced[]): Unpriced {
	const terms = groupBy(
		all.flatMap(unpriced => Object.entries(unpriced)),
		([unit]) => unit,
	);
	return Object.fromEntries(
		[...terms]
			.map(([unit, same]) => [unit, sum(same.map(([, count]) => count))] as const)
			.filter(([, count]) => count !== 0),
	);
}

export const times = ({amount, currency}: Price, count: number): Price => ({
	amount: (Math.round(amount * 100) * count) / 100,
	currency,
});

/** Returns one sum for each currency, in the order in which they first occur. */
export function sumsOf(prices: readonly Price[]): readonly Price[] {
	return [...groupBy(prices, ({currency}) => currency)].map(([currency, inCurrency]) => ({
		amount: sum(inCurrency.map(({amount}) => Math.round(amount * 100))) / 100,
		currency,
	}));
}

/** Formats a price as `4,200 EUR` or `19.90 USD`. */
export function priceText({amount, currency}: Price): string {
	const digits = amount.toFixed(Number.isInteger(amount) ? 0 : 2);
	return `${digits.replace(/\B(?=(\d{3})+(?!\d))/g, ',')} ${currency}`;
}
