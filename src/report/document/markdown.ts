/** A document as GitHub-flavoured Markdown, in which users' text stays text. */
import {maxOf} from '../../core/lists.ts';
import {escapeMarkdown} from '../../core/markdown.ts';
import {visibleLine, visibleText} from '../../core/visible.ts';
import {proseParts} from '../prose.ts';
import {colonAfter, isFolded, WAY_BACK_MARK} from './blocks.ts';
import type {Document} from './document.types.ts';
import {
	markText,
	type Plain,
	type PlainBlock,
	plainBlocks,
	type PlainItem,
} from './plain-blocks.ts';

/** The level of the headings beneath the title. */
const TOP_LEVEL = 2;

export function documentMarkdown({title, meta, blocks}: Document): string {
	const shown = plainBlocks(blocks);
	const opening = shown[0]?.kind === 'answer' ? 1 : 0;
	return `${paragraphs([
		`# ${escapeMarkdown(title)}`,
		blocksText(shown.slice(0, opening), TOP_LEVEL),
		prose(meta ?? ''),
		blocksText(shown.slice(opening), TOP_LEVEL),
	])}\n`;
}

const paragraphs = (parts: readonly string[]): string => parts.filter(Boolean).join('\n\n');

const blocksText = (blocks: readonly PlainBlock[], level: number): string =>
	paragraphs(blocks.map(block => textOf(block, level)));

function textOf(block: PlainBlock, level: number): string {
	switch (block.kind) {
		case 'answer':
			return `**${prose(block.text)}**`;
		case 'section':
			return sectionText(block, level);
		case 'text':
			return itemText(block);
		case 'facts':
			return block.facts.map(fact => `- ${itemText(fact)}`).join('\n');
		case 'list':
			return listText(block, level);
		case 'table':
			return tableText(block);
		case 'commands':
			return commandsText(block);
		case 'quote':
			return fenced([block.text]);
		case 'drawing':
			return fenced(block.lines);
	}
}

function commandsText({lines, expected, caption}: Plain<'commands'>): string {
	const output =
		expected === undefined ? [] : [`${escapeMarkdown(expected.text)}:`, fenced(expected.lines)];
	return paragraphs([caption && `${escapeMarkdown(caption)}:`, fenced(lines, 'sh'), ...output]);
}

function sectionText({title, blocks, tone, role}: Plain<'section'>, level: number): string {
	const heading = markText(tone) + prose(title);
	const body = blocksText(blocks, level + 1);
	if (isFolded(role)) {
		return `<details><summary>${heading}</summary>\n\n${body}\n\n</details>`;
	}
	return role === 'way-back'
		? prefixed('> ', `**${WAY_BACK_MARK} ${heading}**\n\n${body}`)
		: paragraphs([`${'#'.repeat(level)} ${heading}`, body]);
}

const prefixed = (prefix: string, text: string): string =>
	text
		.split('\n')
		.map(line => (line === '' ? prefix.trimEnd() : prefix + line))
		.join('\n');

function itemText({label, text, tone}: PlainItem): string {
	const lead = label === undefined ? '' : `**${prose(label)}${colonAfter(label, text)}** `;
	return (markText(tone) + lead + prose(text)).trimEnd();
}

function listText({items, rest}: Plain<'list'>, level: number): string {
	const lines = items.map(({bullet, ...item}) => {
		const details = blocksText(item.details ?? [], level);
		return paragraphs([
			bullet + itemText(item),
			details && prefixed(' '.repeat(bullet.length), details),
		]);
	});
	return paragraphs([lines.join('\n'), rest]);
}

function tableText({columns, rows, figures = []}: Plain<'table'>): string {
	const hasDetails = rows.some(({details}) => details.length > 0);
	const titles = [...columns, ...(hasDetails ? ['Details'] : [])];
	return [
		titles.map(prose),
		titles.map(name => (figures.includes(name) ? '---:' : '---')),
		...rows.map(({cells, tone, details}) => [
			...cells.map((cell, index) => (index === 0 ? markText(tone) : '') + prose(cell)),
			...(hasDetails ? [details.map(itemText).join(' ')] : []),
		]),
	]
		.map(cells => `| ${cells.join(' | ')} |`)
		.join('\n');
}

function prose(text: string): string {
	return proseParts(visibleText(text).replace(/\s+/g, ' '))
		.map(part => (part.kind === 'code' ? codeSpan(part.text) : escapeMarkdown(part.text)))
		.join('');
}

/** Writes a code span. Text with a bar or a backslash is escaped instead, because a bar would end a table's cell. */
function codeSpan(text: string): string {
	const span = `\`${text}\``;
	return /[|\\]/.test(text) ? escapeMarkdown(span) : span;
}

/** The fence is longer than any run of backticks inside it. */
function fenced(lines: readonly string[], language = 'text'): string {
	const code = lines.map(visibleLine).join('\n');
	const runs = [...code.matchAll(/`+/g)].map(([run]) => run.length);
	const fence = '`'.repeat(maxOf(runs, 2) + 1);
	return `${fence}${language}\n${code}\n${fence}`;
}
