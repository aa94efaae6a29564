/** Amounts of money. Currencies are never converted. */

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
