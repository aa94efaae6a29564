/** The engineer's part of a verdict, in the sections that all formats share. */
import type {Result} from '../../judge/scoring/result.types.ts';
import {aside, drawing, facts, list, section, table, text} from '../document/blocks.ts';
import type {Blocks, Section, Table} from '../document/document.types.ts';
import {partCells, slowestPathDrawing, slowestPathTitle} from '../drawing/slowest-path.ts';
import {anchor} from '../page/parts.ts';
import type {ReportInput} from '../report.types.ts';
import {answersOf} from '../summary/answers.ts';
import {assumptionsOf, untestedOf} from '../summary/coverage.ts';
import {countedText, downtimeText} from '../summary/downtime.ts';
import {failureTable, replicaText} from '../summary/failure-table.ts';
import {hardwareOf} from '../summary/hardware.ts';
import {HARM_WORDS, harmsByScenario} from '../summary/harm.ts';
import {orderOf} from '../summary/order.ts';
import {transfersOf, transferText} from '../summary/transfers.ts';
import {workloadText} from '../summary/workload.ts';

export const answerSections = (result: Result, {isPage = false} = {}): readonly Section[] =>
	answersOf(result).map(answer => ({
		...section(
			answer.question,
			{...text(answer.text), tone: answer.tone},
			...(answer.id === 'latency' ? slowestPathBlocks(result, isPage) : []),
			facts(answer.facts),
		),
		id: `answer-${answer.id}`,
	}));

function slowestPathBlocks({latency}: Result, isPage: boolean): Blocks {
	if (latency === undefined) return [];
	if (isPage) return [drawing(slowestPathDrawing(latency))];
	return [
		text(`${slowestPathTitle(latency)}.`),
		table(['Part', 'Adds', 'Basis'], latency.parts.map(partCells)),
	];
}

/** What depends on timing, and what faults beyond the required ones do to any such cluster. */
export function harmSections(result: Result): readonly Section[] {
	const all = harmsByScenario(result);
	const ran = new Set(result.scenarios.map(({id}) => id));
	return (['timing', 'beyond'] as const).map(kind => {
		const items = all
			.filter(harm => harm.kind === kind)
			.map(({tone, title, text: words, evidence, background, scenario}, index, own) => ({
				tone,
				label: title,
				link: ran.has(scenario) ? anchor('scenario', scenario) : undefined,
				text: `${words} (${evidence})`,
				details: [aside(background === own[index - 1]?.background ? null : background)],
			}));
		return {...section(HARM_WORDS[kind], list(items)), id: `harm-${kind}`};
	});
}

export function downtimeSection(result: Result): Section | null {
	const {yearlyDowntime} = result;
	if (yearlyDowntime === undefined) {
		return null;
	}
	const notes = [countedText(yearlyDowntime), replicaText(failureTable(result).lines)];
	const figure = `Downtime per year is ${downtimeText(yearlyDowntime)}.`;
	return {
		...section('Downtime per year', text([figure, ...notes].filter(Boolean).join(' '))),
		id: 'downtime',
	};
}

export function hardwareSection(input: ReportInput): Section {
	const {priceColumns, lines, total} = orderOf(hardwareOf(input.network));
	const rows = lines.map(({count, item, names, detail, prices}) => [
		names === '' ? item : `${item} (${names})`,
		String(count),
		detail,
		...prices,
	]);
	const order: Table = {
		...table(['Item', 'Qty', 'Specification', ...priceColumns], rows),
		figures: ['Qty', ...priceColumns],
	};
	return {...section('Hardware', order, text(total), text(workloadText(input))), id: 'hardware'};
}

/** Which speed to buy: how long the network needs for each large transfer, and what limits it. */
export function transfersSection(result: Result): Section | null {
	const rows = transfersOf(result).map(row => [row.title, transferText(row), row.limitedBy]);
	const note =
		'Forecast from cable rates alone, with full guest disks and one job at a time. Disk and CPU speeds are not modelled, and can only make a job slower.';
	return rows.length === 0
		? null
		: section(
				'How long transfers take',
				table(['Job', 'At least', 'Limited by'], rows),
				aside(note),
			);
}

export const limitSections = (input: ReportInput): readonly Section[] => [
	section('Assumed', list(assumptionsOf(input))),
	{...section('Not tested', list(untestedOf(input))), id: 'limits'},
	section('Notes on this run', list(input.result.engine.notes)),
];
