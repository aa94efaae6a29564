/** A document at a terminal. Prose is wrapped; commands and quoted lines never are. */
import {maxOf} from '../../core/lists.ts';
import {visibleLine} from '../../core/visible.ts';
import {TONE_MARKS} from '../words.ts';
import {wrapAtSpaces} from '../wrap.ts';
import {
	hanging,
	type Lines,
	plain,
	type Screen,
	screenOf,
	type ScreenOptions,
	tinted,
} from '../screen/lines.ts';
import type {Tone} from '../summary/answer.types.ts';
import {colonAfter, WAY_BACK_MARK} from './blocks.ts';
import {columnWidths} from './column-widths.ts';
import type {Blocks, Document} from './document.types.ts';
import {type Plain, type PlainBlock, plainBlocks, type PlainItem} from './plain-blocks.ts';

type Place = Screen & {readonly indent: string};

const STEP = '  ';

export function documentText({title, meta, blocks}: Document, options: ScreenOptions): string {
	const screen = screenOf(options);
	const place = {...screen, indent: ''};
	const shown = plainBlocks(blocks);
	const [first, ...rest] = shown;
	const {bold, dim} = screen.paint;
	const [head, body] =
		first?.kind === 'answer'
			? [
					[...conclusionLines(first, place), ...paragraph(title, place).map(line => dim(line))],
					rest,
				]
			: [paragraph(title, place).map(line => bold(line)), shown];
	const source = paragraph(meta ?? '', place).map(line => dim(line));
	return [[...head, ...source], ...body.map(block => linesOf(block, place))]
		.map(lines => lines.join('\n'))
		.join('\n\n');
}

/** The lines of each block. */
export const blockLines = (blocks: Blocks, screen: Screen): readonly Lines[] =>
	plainBlocks(blocks).map(block => linesOf(block, {...screen, indent: ''}));

function linesOf(block: PlainBlock, place: Place): Lines {
	const {paint, indent} = place;
	switch (block.kind) {
		case 'answer':
			return conclusionLines(block, place);
		case 'section':
			return sectionLines(block, place);
		case 'text':
			return itemLines(block, '', place).map(line =>
				block.isAside === true ? paint.dim(line) : line,
			);
		case 'facts':
			return factLines(block, place);
		case 'list':
			return listLines(block, place);
		case 'table':
			return tableLines(block, place);
		case 'commands':
			return commandLines(block, place);
		case 'quote':
			return [indent + STEP + paint.dim(visibleLine(block.text))];
		case 'drawing':
			return block.lines.map(line => indent + visibleLine(line));
	}
}

const deeper = (place: Place, by = STEP.length): Place => ({
	...place,
	indent: place.indent + ' '.repeat(by),
});

/** Wraps a paragraph with `lead` before its first line, and a hanging indent. */
const paragraph = (text: string, place: Place, lead = ''): Lines =>
	hanging(place.indent + lead, text, place);

const markOf = (tone: Tone, place: Place): string => `${tinted(tone, place)(TONE_MARKS[tone])} `;

/** Wraps an item's text. If it has a tone, its mark replaces `lead`. */
function marked({text, tone}: Pick<PlainItem, 'text' | 'tone'>, place: Place, lead: string): Lines {
	return tone
		? paragraph(text, place, STEP).map((line, index) =>
				index === 0 ? place.indent + markOf(tone, place) + line.trimStart() : line,
			)
		: paragraph(text, place, lead);
}

function conclusionLines({tone, word, text}: Plain<'answer'>, place: Place): Lines {
	const [first = '', ...rest] = paragraph(text, place);
	const end = place.indent.length + word.length;
	return [tinted(tone, place).bold(first.slice(0, end)) + first.slice(end), ...rest];
}

function sectionLines({title, blocks, tone, role}: Plain<'section'>, place: Place): Lines {
	const isWayBack = role === 'way-back';
	const style = isWayBack ? place.paint.yellow : place.paint.bold;
	const heading = {text: title, tone};
	const inner = deeper(place);
	return [
		...marked(heading, place, isWayBack ? `${WAY_BACK_MARK} ` : '').map(line => style(line)),
		...blocks.flatMap((block, index, all) => [
			...(index > 0 && startsApart(block, all[index - 1], role) ? [''] : []),
			...linesOf(block, inner),
		]),
	];
}

/** Whether a block needs an empty line before it. Within a step, command blocks are set apart so that two nodes' commands are not copied as one. */
const startsApart = (
	block: PlainBlock,
	before: PlainBlock | undefined,
	role: Plain<'section'>['role'],
): boolean =>
	block.kind === 'section'
		? block.role === 'step' || block.role === 'way-back'
		: (role === 'step' || role === 'way-back') &&
			[block, before].some(neighbour => neighbour?.kind === 'commands');

function itemLines(item: PlainItem, bullet: string, place: Place): Lines {
	const {label, text, tone, details = []} = item;
	const words = label === undefined ? text : `${label}${colonAfter(label, text)} ${text}`.trimEnd();
	const inner = deeper(place, Math.max(bullet.length, STEP.length));
	return [
		...marked({text: words, tone}, place, bullet),
		...details.flatMap(block => linesOf(block, inner)),
	];
}

function listLines({items, rest}: Plain<'list'>, place: Place): Lines {
	return [
		...items.flatMap(item => itemLines(item, item.bullet, place)),
		...paragraph(rest, deeper(place)).map(line => place.paint.dim(line)),
	];
}

function factLines({facts}: Plain<'facts'>, place: Place): Lines {
	const labelWidth = maxOf(facts.map(({label}) => plain(label).length)) + STEP.length;
	return facts.flatMap(fact =>
		labelWidth > place.width / 3
			? itemLines(fact, '', place)
			: paragraph(fact.text, place, plain(fact.label).padEnd(labelWidth)),
	);
}

/** Prints a table in columns where each has room for its longest word, otherwise as a list. */
function tableLines({columns, rows, figures = []}: Plain<'table'>, place: Place): Lines {
	const markWidth = rows.some(({tone}) => tone) ? 2 : 0;
	const cells = [columns, ...rows.map(row => row.cells)].map(row => row.map(plain));
	const room = place.width - place.indent.length - markWidth - STEP.length * (columns.length - 1);
	const widths = columnWidths(cells, room);
	const beneath = (details: readonly PlainItem[] = []): Lines =>
		details.flatMap(item => itemLines(item, '', deeper(place, markWidth + STEP.length)));
	if (widths === null) {
		return rows.flatMap(({tone, details, cells: [label = '', ...others]}) => {
			const named = others.flatMap((cell, index) =>
				cell ? [columns[index + 1], cell].filter(Boolean).join(': ') : [],
			);
			return [
				...marked({text: [label, ...named].join('; '), tone}, place, '- '),
				...beneath(details),
			];
		});
	}
	const [head = [], ...body] = cells.map((row, at) => {
		const parts = row.map((cell, index) => wrapAtSpaces(cell, widths[index] ?? 0));
		const tone = rows[at - 1]?.tone;
		return Array.from({length: maxOf(parts.map(({length}) => length))}, (_, line) => {
			const padded = widths.map((width, index) => {
				const part = parts[index]?.[line] ?? '';
				return figures.includes(columns[index] ?? '') ? part.padStart(width) : part.padEnd(width);
			});
			const mark = tone && line === 0 ? markOf(tone, place) : ' '.repeat(markWidth);
			return (place.indent + mark + padded.join(STEP)).trimEnd();
		});
	});
	return [
		...head.map(line => place.paint.dim(line)),
		...body.flatMap((lines, at) => [...lines, ...beneath(rows[at]?.details)]),
	];
}

function commandLines(commands: Plain<'commands'>, {paint, indent}: Place): Lines {
	const {caption} = commands;
	// Expected output is printed as comments, since a pasted line of a diff would be a redirection.
	const expected =
		commands.expected === undefined
			? []
			: [`${commands.expected.text}:`, ...commands.expected.lines];
	// An indented here-document would never end, and would write its indent into the file.
	const margin = commands.lines.some(line => line.includes('<<')) ? '' : indent;
	return [
		...(caption === '' ? [] : [margin + paint.dim(`# ${visibleLine(caption)}`)]),
		...commands.lines.map(line => margin + visibleLine(line)),
		...expected.map(line => margin + paint.dim(`# ${visibleLine(line)}`)),
	];
}
