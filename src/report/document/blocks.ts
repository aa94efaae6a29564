/** Short ways to make blocks, and the rules that all writers share. */
import type {Markup} from '../markup.ts';
import type {Fact} from '../summary/answer.types.ts';
import type {
	Block,
	Blocks,
	CommandsBlock,
	Drawing,
	FactsBlock,
	ListItem,
	List,
	SectionBlock,
	TableBlock,
	TableRow,
	Text,
} from './document.types.ts';

export const section = (title: string, ...blocks: Blocks): SectionBlock => ({
	kind: 'section',
	title,
	blocks,
});

/** A folded section whose title counts what it holds. On paper, only that count is left. */
export const counter = (title: string, count: number, ...blocks: Blocks): SectionBlock => ({
	...section(`${title}: ${count}`, ...blocks),
	role: 'counted',
});

export const text = (words: string | null | undefined): Text => ({kind: 'text', text: words ?? ''});

export const aside = (words: string | null | undefined): Text => ({...text(words), isAside: true});

export const list = (items: List['items'], max?: number): List => ({kind: 'list', items, max});

export const facts = (all: readonly Fact[]): FactsBlock => ({
	kind: 'facts',
	facts: all.filter(fact => fact.text !== ''),
});

export const table = (
	columns: readonly string[],
	rows: readonly (TableRow | readonly string[])[],
): TableBlock => ({
	kind: 'table',
	columns,
	rows: rows.map(row => ('cells' in row ? row : {cells: row})),
});

export const commands = (lines: readonly string[], on?: string): CommandsBlock => ({
	kind: 'commands',
	lines,
	on,
});

export const drawing = (markup: Markup | null | undefined): Drawing | null =>
	markup ? {kind: 'drawing', markup} : null;

/** Returns the blocks that have content. With `isPage`, a drawing counts even if it has no text form. */
export function shownBlocks(blocks: Blocks, isPage = false): readonly Block[] {
	return blocks.filter((block): block is Block => block !== null && hasContent(block, isPage));
}

function hasContent(block: Block, isPage: boolean): boolean {
	switch (block.kind) {
		case 'answer':
			return true;
		case 'section':
			return block.role === 'step' || shownBlocks(block.blocks, isPage).length > 0;
		case 'text':
		case 'quote':
			return block.text !== '';
		case 'facts':
			return block.facts.length > 0;
		case 'list':
			return block.items.length > 0;
		case 'table':
			return block.rows.length > 0;
		case 'commands':
			return block.lines.length > 0;
		case 'drawing':
			return isPage || block.lines !== undefined;
	}
}

export function shownItems({items, max = Infinity}: List): {
	readonly items: readonly ListItem[];
	/** `and 3 more`; `null`: all are shown. */
	readonly rest: string | null;
} {
	return {
		items: items.slice(0, max).map(item => (typeof item === 'string' ? {text: item} : item)),
		rest: items.length > max ? `and ${items.length - max} more` : null,
	};
}

export const isFolded = (role: SectionBlock['role']): boolean =>
	role === 'folded' || role === 'counted';

/** The line above commands; empty: they need none. */
export function commandsCaption({on}: CommandsBlock, isWayBack: boolean): string {
	if (isWayBack) {
		return `Way back only${on === undefined ? '' : `, on ${on}`}`;
	}
	return on === undefined ? '' : `On ${on}`;
}

/** The colon between a label and its text. A question needs none. */
export const colonAfter = (label: string, words: string): string =>
	words === '' || label.endsWith('?') ? '' : ':';

/** `Text (mandatory, simulated)`. */
export const taggedText = ({text: words, tags = []}: ListItem): string =>
	tags.length === 0 ? words : `${words} (${tags.join(', ')})`;

export const WAY_BACK_MARK = '↩';
