/** Amounts of money. Currencies are never converted. */
import {groupBy} from './group-by.ts';
import {sum} from './lists.ts';

export type Price = {
	readonly amount: number;
	/** The code of ISO 4217, such as `EUR`. */
	readonly currency: string;
};

/** At most two decimals, so that `4.200 EUR` is refused and not read as 4.20. */
export const PRICE_PATTERN = /^(\d{1,9}(?:\.\d{1,2})?) ?([A-Z]{3})$/;

/** `4200 EUR`; `undefined` for any other text. */
export function parsePrice(text: string): Price | undefined {
	const [, amount, currency] = PRICE_PATTERN.exec(text) ?? [];
	return currency === undefined ? undefined : {amount: Number(amount), currency};
}

export const times = ({amount, currency}: Price, count: number): Price => ({
	amount: (Math.round(amount * 100) * count) / 100,
	currency,
});

/** One sum for each currency, in the order in which they first occur. */
export function sumsOf(prices: readonly Price[]): readonly Price[] {
	return [...groupBy(prices, ({currency}) => currency)].map(([currency, own]) => ({
		amount: sum(own.map(({amount}) => Math.round(amount * 100))) / 100,
		currency,
	}));
}

/** `4,200 EUR`, `19.90 USD`. */
export function priceText({amount, currency}: Price): string {
	const digits = amount.toFixed(Number.isInteger(amount) ? 0 : 2);
	return `${digits.replace(/\B(?=(\d{3})+(?!\d))/g, ',')} ${currency}`;
}
