/** The list to order from, for a spreadsheet: one row for equal pieces, then a total for each currency. */
import {type Price, sumsOf} from '../../core/money.ts';
import type {Network} from '../../model/network/network.types.ts';
import {csvText, type CsvValue} from './_csv.ts';
import type {ReportFormat} from '../report.types.ts';
import {type HardwareItem, hardwareOf} from '../summary/hardware.ts';
import {linePrice, lineRent, priceNote, totalTexts, sumHardwarePrices} from '../summary/order.ts';

export const order: ReportFormat = {
	id: 'order',
	fileName: 'order.csv',
	title: 'The hardware to order, for a spreadsheet',
	render: ({network}) => orderCsv(network),
};

const COLUMNS = [
	'Quantity',
	'Item',
	'Names',
	'Title',
	'Specification',
	'Ports',
	'Unit price',
	'Price',
	'Currency',
	'EUR a month',
];

export function orderCsv(network: Network): string {
	const items = hardwareOf(network);
	return csvText([COLUMNS, ...items.map(itemRow), ...totalRows(items)]);
}

function itemRow(line: HardwareItem): readonly CsvValue[] {
	const {item, names, title, specification, ports, price} = line;
	return [
		names.length,
		item,
		asText(names.join(', ')),
		asText(title),
		[specification, priceNote(line)].filter(Boolean).join('; '),
		ports,
		price?.amount ?? null,
		linePrice(line)?.amount ?? null,
		price?.currency ?? null,
		lineRent(line)?.amount ?? null,
	];
}

/** What a spreadsheet would turn into a number, a date or a truth value: `007`, `1e5`, `3-4`, `mar1`, `true`. */
const LOOKS_LIKE_A_VALUE =
	/^\s*(?:true|false|[$€£(]?(?:[\d\s.,:/%)-]|e(?=[+-]?\d)|jan|feb|mar(?:ch)?|apr(?:il)?|may|june?|july?|aug|sept?|oct|nov|dec)+)\s*$/i;

const asText = (text: string): string => (LOOKS_LIKE_A_VALUE.test(text) ? `'${text}` : text);

function totalRows(items: readonly HardwareItem[]): readonly (readonly CsvValue[])[] {
	const sums = sumHardwarePrices(items);
	const {label, gaps} = totalTexts(sums);
	const row = (once: Price | null, monthly: Price | null): readonly CsvValue[] => [
		null,
		label,
		null,
		null,
		gaps.join(' ') || null,
		null,
		null,
		once?.amount ?? null,
		once?.currency ?? null,
		monthly?.amount ?? null,
	];
	return [
		...sums.price.map(total => row(total, null)),
		...sumsOf(items.flatMap(item => lineRent(item) ?? [])).map(total => row(null, total)),
	];
}
