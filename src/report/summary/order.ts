/** The hardware as a list to order from: its lines, and a sum that says what it leaves out. */
import {sum} from 'es-toolkit/math';
import {counted, joined} from '../../core/text.ts';
import {
	type Price,
	priceText,
	sumsOf,
	sumUnpriced,
	times,
	type Unpriced,
} from '../../core/money.ts';
import {nameRanges} from '../../core/name-ranges.ts';
import {type HardwareItem, isItem} from './hardware.ts';

type OrderLine = {
	readonly count: number;
	readonly item: string;
	/** The names of the parts. It is empty for cables and extras. */
	readonly names: string;
	readonly detail: string;
	/** One price for each of the order's `priceColumns`. */
	readonly prices: readonly string[];
};

type Order = {
	/** The price columns for which the design has prices. */
	readonly priceColumns: readonly string[];
	readonly lines: readonly OrderLine[];
	/** The sums, such as `4,200 EUR and 90 EUR a month`. Like `total`, it is `null` if nothing has a price. */
	readonly amounts: string | null;
	/** Whether the amounts are a total, an incomplete one or an outdated one. */
	readonly label: string;
	/** What the amounts leave out. */
	readonly gaps: readonly string[];
	/** The amounts and the gaps, as sentences. */
	readonly total: string | null;
};

/** More names or ranges than this are left to the picture and the CSV file. */
const NAMES_MAX = 3;

export const linePrice = ({price, names}: HardwareItem): Price | null =>
	price && times(price, names.length);

export const lineRent = ({monthlyEur, names}: HardwareItem): Price | null =>
	monthlyEur === null ? null : times({amount: monthlyEur, currency: 'EUR'}, names.length);

const PRICE_COLUMNS: readonly (readonly [string, (item: HardwareItem) => Price | null])[] = [
	['Each', ({price}) => price],
	['Price', linePrice],
	['A month', lineRent],
];

export function orderOf(items: readonly HardwareItem[]): Order {
	const columns = PRICE_COLUMNS.filter(([, priceOf]) => items.some(item => priceOf(item) !== null));
	return {
		priceColumns: columns.map(([title]) => title),
		lines: items.map(item => ({
			count: item.names.length,
			item: item.item,
			names: isItem('cable', item.item) || isItem('extra', item.item) ? '' : namesText(item.names),
			detail: [
				item.title,
				item.specification,
				item.ports && `ports: ${item.ports}`,
				priceNote(item),
			]
				.filter(text => text !== '')
				.join('; '),
			prices: columns
				.map(([, priceOf]) => priceOf(item))
				.map(price => (price === null ? '–' : priceText(price))),
		})),
		...totalTexts(sumHardwarePrices(items)),
	};
}

export function namesText(names: readonly string[]): string {
	const ranges = nameRanges(names);
	return ranges.length > NAMES_MAX + 1
		? `${ranges.slice(0, NAMES_MAX).join(', ')} and others`
		: ranges.join(', ');
}

export const isUnpriced = ({price, monthlyEur}: HardwareItem): boolean =>
	price === null && monthlyEur === null;

export const pieceCount = (items: readonly HardwareItem[]): number =>
	sum(items.map(({names}) => names.length));

/** What all parts of a design cost. */
export type Total = {
	/** One sum for each currency. */
	readonly price: readonly Price[];
	/** It is `null` if nothing is rented. */
	readonly monthlyEur: number | null;
	/** How many parts the sums leave out. */
	readonly unpriced: number;
	/** The hardware that has changed since the prices were given. */
	readonly outdatedBy: Unpriced;
};

export const isQuote = ({item}: HardwareItem): boolean => isItem('quote', item);

export function sumHardwarePrices(items: readonly HardwareItem[]): Total {
	const quotes = items.filter(isQuote);
	const priced = quotes.length > 0 ? quotes : items;
	return {
		price: sumsOf(priced.flatMap(item => linePrice(item) ?? [])),
		monthlyEur: sumsOf(items.flatMap(item => lineRent(item) ?? []))[0]?.amount ?? null,
		unpriced: pieceCount(priced.filter(isUnpriced)),
		outdatedBy: sumUnpriced(priced.flatMap(({names, unpriced = {}}) => names.map(() => unpriced))),
	};
}

const listChanged = (unpriced: Unpriced, sign: 1 | -1): readonly string[] =>
	Object.entries(unpriced).flatMap(([unit, count]) =>
		count * sign > 0 ? `${count * sign} ${unit}` : [],
	);

/** Marks the line of a list whose price is not that of the piece as it is described. */
export const priceNote = ({unpriced}: HardwareItem): string =>
	unpriced === undefined ? '' : 'changed since it was priced';

/** Words a total, for every report, list and page that shows one. */
export function totalTexts(sums: Total): Omit<Order, 'priceColumns' | 'lines'> {
	const {price: once, monthlyEur, unpriced, outdatedBy} = sums;
	const monthly = monthlyEur === null ? [] : [{amount: monthlyEur, currency: 'EUR'}];
	// Where everything is rented, a purchase price of zero is not worth a mention.
	const bought = once.filter(({amount}) => amount > 0 || monthly.length === 0);
	const amounts = [...bought.map(priceText), ...monthly.map(rent => `${priceText(rent)} a month`)];
	if (amounts.length === 0) {
		return {amounts: null, label: '', gaps: [], total: null};
	}
	const [added, removed] = [listChanged(outdatedBy, 1), listChanged(outdatedBy, -1)];
	const gaps = [
		unpriced > 0 && `It leaves out ${counted(unpriced, 'part')} without a price.`,
		added.length > 0 && `It leaves out what was added since it was priced: ${joined(added)}.`,
		removed.length > 0 && `It still includes what was removed since: ${joined(removed)}.`,
		new Set([...once, ...monthly].map(({currency}) => currency)).size > 1 &&
			'Currencies are not converted.',
	].filter(gap => gap !== false);
	const [label, bound] =
		removed.length > 0
			? ['Outdated total', 'formerly ']
			: unpriced + added.length > 0
				? ['Incomplete total', 'at least ']
				: ['Total', ''];
	const total = [`${label}: ${joined(amounts)}.`, ...gaps].join(' ');
	return {amounts: bound + joined(amounts), label, gaps, total};
}
