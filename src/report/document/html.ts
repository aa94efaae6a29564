/** A document as one HTML page, and blocks for pages with a layout of their own. */
import {capital} from '../../core/text.ts';
import {visibleLine} from '../../core/visible.ts';
import {type Markup, markup} from '../markup.ts';
import {pageOf} from '../page/frame.ts';
import {proseParts} from '../prose.ts';
import {TONE_MARKS} from '../words.ts';
import type {Tone} from '../summary/answer.types.ts';
import {foldedLine} from './folded-line.ts';
import {
	colonAfter,
	commandsCaption,
	isFolded,
	shownBlocks,
	shownItems,
	taggedText,
	WAY_BACK_MARK,
} from './blocks.ts';
import type {
	Block,
	Blocks,
	CommandsBlock,
	Document,
	ItemEntry,
	ListItem,
	List,
	SectionBlock,
	TableBlock,
	TableRow,
	Text,
} from './document.types.ts';

type Place = {readonly level: number; readonly isWayBack: boolean};

export function documentPage({
	title,
	kicker,
	meta,
	isSideBySide,
	blocks,
}: Document): Promise<string> {
	const shown = shownBlocks(blocks, true).map((block, index) =>
		block.kind === 'section' ? {...block, id: block.id ?? `part-${index + 1}`} : block,
	);
	const contents = shown.flatMap((block): readonly (readonly [string, string])[] => {
		if (block.kind === 'answer') {
			return [['answer', 'Answer']];
		}
		return block.kind === 'section' ? [[block.id, block.title]] : [];
	});
	const main = markup`<header>${kicker === undefined ? null : markup`<p class="kicker">${kicker}</p>`}
<h1><bdi>${title}</bdi></h1>
${meta === undefined ? null : markup`<p class="meta" dir="auto">${prose(meta)}</p>`}</header>
${blocksMarkup(shown)}`;
	return pageOf({
		title,
		skipTo: [contents[0]?.[0] ?? '', 'Skip to the answer'],
		contents,
		main: isSideBySide === true ? markup`<div class="side-by-side">${main}</div>` : main,
	});
}

export const blocksMarkup = (blocks: Blocks, place: Place = {level: 2, isWayBack: false}): Markup =>
	markup`${shownBlocks(blocks, true).map(block => markup`${markupOf(block, place)}\n`)}`;

function markupOf(block: Block, place: Place): Markup {
	switch (block.kind) {
		case 'answer':
			return markup`<div id="answer" class="verdict ${block.tone}"><p class="verdict-word">${block.word}</p><p dir="auto">${(block.text ?? '').split('\n').map((line, index) => markup`${index === 0 ? null : markup`<br>\n`}${prose(line)}`)}</p></div>`;
		case 'section':
			return sectionMarkup(block, place);
		case 'text':
			return textMarkup(block);
		case 'facts':
			return markup`<dl class="facts">${block.facts.map(({label, text}) => markup`<dt>${label}</dt><dd dir="auto">${prose(text)}</dd>`)}</dl>`;
		case 'list':
			return listMarkup(block, place);
		case 'table':
			return tableMarkup(block, place);
		case 'commands':
			return commandsMarkup(block, place);
		case 'quote':
			return captioned(block.source, [block.text]);
		case 'drawing':
			return block.markup;
	}
}

function textMarkup(block: Text): Markup {
	const style = block.isScreenOnly === true ? 'aside folded' : 'aside';
	return markup`<p${block.isAside === true ? markup` class="${style}"` : null} dir="auto">${markOf(block.tone)}${itemWords(block)}</p>`;
}

/** What a screen reader says for a mark. */
const MARK_WORDS: Readonly<Record<string, string>> = {
	pass: 'fine',
	fail: 'failed',
	accepted: 'allowed or accepted',
	rare: 'not in the verdict',
};

function markOf(tone: Tone | null | undefined): Markup | null {
	if (!tone) {
		return null;
	}
	const meaning = MARK_WORDS[tone] ?? tone;
	return markup`<span class="mark ${tone}" role="img" aria-label="${meaning}" title="${meaning}">${TONE_MARKS[tone]}</span>`;
}

const NO_MARK = markup`<span class="mark"></span>`;

/** Renders prose, with its code spans in `<code>` elements. */
export const prose = (text: string): Markup =>
	markup`${proseParts(text).map(part => (part.kind === 'code' ? markup`<code>${part.text}</code>` : part.text))}`;

function sectionMarkup(
	{title, blocks, id, tone, aside = null, role}: SectionBlock,
	place: Place,
): Markup {
	const isWayBack = role === 'way-back' || place.isWayBack;
	const body = blocksMarkup(blocks, {level: place.level + 1, isWayBack});
	const lead = {step: '☐ ', 'way-back': `${WAY_BACK_MARK} `, folded: '', counted: ''};
	const heading = markup`${role === undefined ? null : lead[role]}${markOf(tone)}<bdi>${prose(title)}</bdi>${aside === null ? null : markup` <span class="aside">${aside}</span>`}`;
	const attributes = markup`${id === undefined ? null : markup` id="${id}"`}${role === undefined ? null : markup` class="${role}"`}`;
	return isFolded(role)
		? markup`<details${attributes}><summary>${heading}</summary>${body}</details>`
		: markup`<section${attributes}><h${place.level}>${heading}</h${place.level}>\n${body}</section>`;
}

const linked = (words: string, link: string | undefined): Markup =>
	link === undefined ? prose(words) : markup`<a href="#${link}">${prose(words)}</a>`;

function itemWords(item: ListItem): Markup {
	const {label, opening, link} = item;
	const text = taggedText(item);
	if (opening !== undefined) {
		return markup`<strong>${linked(opening, link)}</strong>${prose(text.slice(opening.length))}`;
	}
	if (label === undefined) {
		return prose(text);
	}
	return markup`<strong>${linked(label, link)}${colonAfter(label, text)}</strong> ${prose(text)}`;
}

function listMarkup(list: List, place: Place): Markup {
	const {items, rest} = shownItems(list);
	if (items.some(({entry}) => entry !== undefined)) {
		return markup`${items.map(item => (item.entry ? entryMarkup(item, item.entry, place) : null))}`;
	}
	const isMarked = items.some(({tone}) => tone);
	const name = list.isNumbered === true ? 'ol' : 'ul';
	const entries = items.map(item => {
		const body = markup`${itemWords(item)}${blocksMarkup(item.details ?? [], place)}`;
		return isMarked
			? markup`<li>${markOf(item.tone) ?? NO_MARK}<div dir="auto">${body}</div></li>`
			: markup`<li dir="auto">${body}</li>`;
	});
	const start = (list.firstNumber ?? 1) === 1 ? null : markup` start="${String(list.firstNumber)}"`;
	return markup`<${name} class="${isMarked ? 'items marked' : 'items'}"${start}>${entries}</${name}>${rest === null ? null : markup`<p class="aside">${capital(rest)}.</p>`}`;
}

function entryMarkup(item: ListItem, {id, evidence}: ItemEntry, place: Place): Markup {
	const {tone, label = '', tags = [], text} = item;
	const words = markup`<strong><bdi>${prose(label)}</bdi></strong>${tags.map(tag => markup` <span class="tag">${tag}</span>`)} <span class="story" dir="auto">${prose(text)}</span>`;
	return markup`<details class="entry" id="${id}"><summary>${markOf(tone) ?? NO_MARK}<span>${words}</span></summary><div class="evidence">${blocksMarkup(evidence, place)}</div></details>`;
}

function tableMarkup({columns, rows, figures = []}: TableBlock, place: Place): Markup {
	const classOf = (index: number): Markup | null =>
		figures.includes(columns[index] ?? '') ? markup` class="number"` : null;
	const cellOf = (row: TableRow, cell: string, index: number): Markup => {
		const note = row.notes?.[index] ?? '';
		const end = index + 2 === row.cells.length ? (row.markup ?? null) : null;
		return markup`<td${classOf(index + 1)} data-column="${columns[index + 1] ?? ''}" dir="auto">${markOf(row.marks?.[index])}${prose(cell)}${note === '' ? null : markup` <small>${prose(note)}</small>`}${end}</td>`;
	};
	const rowOf = (row: TableRow): Markup => {
		const [first = '', ...cells] = row.cells;
		const details = shownBlocks(row.details ?? [], true);
		const style = row.isTotal === true ? 'total' : details.length > 0 ? 'explained' : null;
		const beneath =
			details.length === 0
				? null
				: markup`<tr class="details"><td colspan="${String(columns.length)}">${blocksMarkup(details, place)}</td></tr>`;
		return markup`<tr${style === null ? null : markup` class="${style}"`}><th scope="row"${classOf(0)} dir="auto">${markOf(row.tone)}${linked(first, row.link)}</th>${cells.map((cell, index) => cellOf(row, cell, index))}</tr>${beneath}`;
	};
	return markup`<div class="scrolls" tabindex="0" role="group" aria-label="${columns.join(', ')}"><table><thead><tr>${columns.map((name, index) => markup`<th scope="col"${classOf(index)}>${name}</th>`)}</tr></thead><tbody>${rows.map(rowOf)}</tbody></table></div>`;
}

const captionMarkup = (caption: string | undefined): Markup | null =>
	caption === undefined || caption === '' ? null : markup`<p class="aside caption">${caption}:</p>`;

const captioned = (caption: string | undefined, lines: readonly string[]): Markup =>
	markup`${captionMarkup(caption)}<pre>${lines.map(visibleLine).join('\n')}</pre>`;

/** The page's script gives each box its copy button. The folds are empty elements, which only the print style fills. */
function commandsMarkup(block: CommandsBlock, {isWayBack}: Place): Markup {
	const {expected} = block;
	// A backslash in a here-document may be part of the file.
	const mayFold = !block.lines.some(line => line.includes('<<'));
	const lines = block.lines.map(visibleLine).map((line, index) => {
		const pieces = (mayFold ? foldedLine(line) : [{text: line, fold: null}]).map(({text, fold}) =>
			fold === null ? text : markup`${text}<span class="fold-${fold}"></span>`,
		);
		return markup`${index === 0 ? null : '\n'}${pieces}`;
	});
	const output = expected === undefined ? null : captioned(expected.text, expected.lines);
	return markup`${captionMarkup(commandsCaption(block, isWayBack))}<pre class="commands">${lines}</pre>${output}`;
}
