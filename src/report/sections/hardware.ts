/** What to order, and the room that it leaves. */
import {aside, section, table, text} from '../document/blocks.ts';
import type {SectionBlock, TableBlock} from '../document/document.types.ts';
import type {ReportInput} from '../report.types.ts';
import {hardwareOf} from '../summary/hardware.ts';
import {describeMadeUpParts} from '../summary/made-up-sizes.ts';
import {orderOf} from '../summary/order.ts';
import {workloadText} from '../summary/workload.ts';

export function hardwareSection(input: ReportInput): SectionBlock {
	const {priceColumns, lines, total} = orderOf(hardwareOf(input.network));
	const rows = lines.map(({count, item, names, detail, prices}) => [
		names === '' ? item : `${item} (${names})`,
		String(count),
		detail,
		...prices,
	]);
	const order: TableBlock = {
		...table(['Item', 'Qty', 'Specification', ...priceColumns], rows),
		figures: ['Qty', ...priceColumns],
	};
	const blocks = [
		order,
		aside(describeMadeUpParts(input.network)),
		text(total),
		text(workloadText(input)),
	];
	return {...section('Hardware', ...blocks), id: 'hardware'};
}
