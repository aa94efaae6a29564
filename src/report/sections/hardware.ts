/** What to order, the room that it leaves, and how long large transfers take on it. */
import type {Result} from '../../judge/scoring/result.types.ts';
import {aside, section, table, text} from '../document/blocks.ts';
import type {SectionBlock, TableBlock} from '../document/document.types.ts';
import type {ReportInput} from '../report.types.ts';
import {hardwareOf} from '../summary/hardware.ts';
import {describeStepsOnTop, orderOf} from '../summary/order.ts';
import {transfersOf, transferText} from '../summary/transfers.ts';
import {workloadText} from '../summary/workload.ts';

const TRANSFERS_NOTE =
	'Forecast from cable rates, with full guest disks. Slow disks, CPUs or other jobs add time.';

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
		text(total === null ? null : [total, ...describeStepsOnTop(input.result)].join(' ')),
		text(workloadText(input)),
		transfersSection(input.result),
	];
	return {...section('Hardware', ...blocks), id: 'hardware'};
}

/** How long the network needs for each large transfer, and what limits it. It is folded, because one that takes too long is a finding. */
function transfersSection(result: Result): SectionBlock {
	const rows = transfersOf(result).map(row => [row.title, transferText(row), row.limitedBy]);
	const times = table(['Transfer', 'Takes at least', 'Limited by'], rows);
	return {
		...section(
			'How long large transfers take',
			times,
			aside(rows.length === 0 ? null : TRANSFERS_NOTE),
		),
		role: 'folded',
	};
}
