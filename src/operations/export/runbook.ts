/** Writes RUNBOOK.md, which gives the verdict, lists the tasks left to the reader and then the steps in order. */
import {escapeMarkdown} from '../../core/markdown.ts';
import type {Network} from '../../model/network/network.types.ts';
import {formatNameRanges, when} from '../procedures/blocks.ts';
import type {Commands} from '../procedures/step.types.ts';
import type {ExportContext, SetupStep, RunbookTable} from './export.types.ts';
import {madeUpAddresses, madeUpAddressesText} from './made-up-addresses.ts';
import {type Takeover, takeoversOf} from './takeover.ts';
import {maxOf} from '../../core/lists.ts';

export function runbook({network, verdict}: ExportContext, all: readonly SetupStep[]): string {
	const steps = all.filter(({commands, tables = []}) => commands.length + tables.length > 0);
	const left = all.flatMap(step => {
		const number = steps.indexOf(step) + 1;
		const label = `${escapeMarkdown(step.title)}${number === 0 ? '' : ` (step ${number})`}`;
		return (step.left ?? []).map(text => `- **${label}.** ${text}`);
	});
	const paragraphs = [
		`# ${escapeMarkdown(network.title)}`,
		[`**${verdict.headline}**`, escapeMarkdown(verdict.flaw ?? ''), verdict.next]
			.filter(Boolean)
			.join(' '),
		...madeUpParagraphs(network),
		'These steps set up freshly installed servers. Run them in order, as root in bash, ' +
			'and go on only when a step’s check passes. Replace what is written as `<NAME>`.',
		'## Left to you',
		'The verdict relies on these, and no command below takes care of them.',
		[...left, ...premises(network)].join('\n'),
		...steps.flatMap(stepParagraphs),
		...takeoversOf(network).flatMap(takeoverParagraphs),
	];
	return `${paragraphs.filter(Boolean).join('\n\n')}\n`;
}

function madeUpParagraphs(network: Network): readonly string[] {
	const text = madeUpAddressesText(network);
	const rows = madeUpAddresses(network).map(({address, key}) => [address, key]);
	return text === null
		? []
		: [
				`**Do not paste these commands yet.** ${text}`,
				table({head: ['Made up', 'Enter the real one at'], rows}),
			];
}

function premises({assumptions, unconfirmed, failureDomains}: Network): readonly string[] {
	const shared = failureDomains
		.filter(({kind}) => kind === 'site' || kind === 'shared-risk')
		.map(
			({kind, title, devices, cables}) =>
				`${title} (${formatNameRanges([...devices, ...(kind === 'site' ? [] : cables)])})`,
		);
	return [
		'- **Power and rooms.** Servers, switches and cables were assumed to fail one by ' +
			`one${when(shared.length > 0, `, apart from: ${escapeMarkdown(shared.join('; '))}`).join('')}.`,
		...assumptions.map(text => `- **Assumed.** ${escapeMarkdown(text)}`),
		...unconfirmed
			.filter(({confirmed}) => !confirmed)
			.map(({text}) => `- **Unconfirmed.** ${escapeMarkdown(text)}`),
	];
}

function stepParagraphs(step: SetupStep, index: number): readonly string[] {
	const {title, text = '', tables = [], commands, check, ifFails = ''} = step;
	return [
		`## ${index + 1}. ${escapeMarkdown(title)}`,
		text,
		...tables.flatMap(stepTable => [
			stepTable.title === undefined ? '' : `### ${stepTable.title}`,
			stepTable.text ?? '',
			table(stepTable),
		]),
		...commands.map(box),
		...(check === undefined ? [] : [`Check: ${check.text}`, ...check.commands.map(box)]),
		ifFails,
	];
}

function takeoverParagraphs({title, steps}: Takeover): readonly string[] {
	return [
		`## ${title}`,
		'This is no part of the set-up. Keep a copy at the other site, and rehearse it.',
		...steps.flatMap(({text, commands}) => [text, ...commands.map(box)]),
	];
}

function box({on, purpose, lines}: Commands): string {
	const lead = `On ${formatNameRanges(on)}${purpose === undefined ? '' : `, ${purpose}`}:`;
	return [lead, '', '```bash', ...lines, '```'].join('\n');
}

/** Writes a Markdown table without its empty columns. The cells are padded, so that it is readable in a terminal. */
function table({head, rows}: RunbookTable): string {
	const columns = head
		.map((title, index) => [title, ...rows.map(row => escapeMarkdown(row[index] ?? ''))])
		.filter(cells => cells.slice(1).some(cell => cell !== ''))
		.map(([title = '', ...cells]) => {
			const width = maxOf(
				cells.map(({length}) => length),
				title.length,
			);
			return [title, '-'.repeat(width), ...cells].map(cell => cell.padEnd(width));
		});
	return Array.from(
		{length: rows.length + 2},
		(_, line) => `| ${columns.map(cells => cells[line]).join(' | ')} |`,
	).join('\n');
}
