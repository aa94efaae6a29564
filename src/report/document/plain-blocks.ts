/** Blocks as the writers of text take them: those without content are gone, and every heading, caption and bullet is worded. */
import type {Tone} from '../summary/answer.types.ts';
import {TONE_MARKS} from '../words.ts';
import {commandsCaption, shownBlocks, shownItems, taggedText} from './blocks.ts';
import type {
	Block,
	Blocks,
	CommandsBlock,
	ConclusionBlock,
	FactsBlock,
	ListItem,
	QuoteBlock,
	SectionBlock,
	TableBlock,
	TableRow,
} from './document.types.ts';

export type PlainItem = Pick<ListItem, 'label' | 'text' | 'tone'> & {
	readonly details?: readonly PlainBlock[];
};

type PlainRow = Pick<TableRow, 'cells' | 'tone'> & {readonly details: readonly PlainItem[]};

export type PlainBlock =
	| (ConclusionBlock & {readonly text: string})
	| (Pick<SectionBlock, 'kind' | 'title' | 'tone' | 'role'> & {
			readonly blocks: readonly PlainBlock[];
	  })
	| (PlainItem & {readonly kind: 'text'; readonly isAside?: boolean | undefined})
	| FactsBlock
	| {
			readonly kind: 'list';
			readonly items: readonly (PlainItem & {readonly bullet: string})[];
			/** Counts the items that are left out. It is empty if there are none. */
			readonly rest: string;
	  }
	| (Omit<TableBlock, 'rows'> & {readonly rows: readonly PlainRow[]})
	| (CommandsBlock & {readonly caption: string})
	| Omit<QuoteBlock, 'source'>
	| {readonly kind: 'drawing'; readonly lines: readonly string[]};

export type Plain<Kind extends PlainBlock['kind']> = Extract<PlainBlock, {readonly kind: Kind}>;

export const plainBlocks = (blocks: Blocks, isWayBack = false): readonly PlainBlock[] =>
	shownBlocks(blocks).map(block => plainBlock(block, isWayBack));

function plainBlock(block: Block, isWayBack: boolean): PlainBlock {
	switch (block.kind) {
		case 'answer':
			return {...block, text: labelled(block.word, block.text)};
		case 'section':
			return plainSection(block, isWayBack);
		case 'text':
		case 'facts':
			return block;
		case 'list': {
			const {items, rest} = shownItems(block);
			const bulleted = items.map((item, index) => ({
				...item,
				bullet: block.isNumbered === true ? `${index + (block.firstNumber ?? 1)}. ` : '- ',
				text: taggedText(item),
				details: plainBlocks(item.details ?? [], isWayBack),
			}));
			return {kind: 'list', items: bulleted, rest: rest ?? ''};
		}
		case 'table':
			return {...block, rows: block.rows.map(plainRow)};
		case 'commands':
			return {...block, caption: commandsCaption(block, isWayBack)};
		case 'quote':
			return {kind: 'quote', text: labelled(block.source, block.text)};
		case 'drawing':
			return {kind: 'drawing', lines: block.lines ?? []};
	}
}

const labelled = (label: string | undefined, words: string | undefined): string =>
	[label, words].filter(part => part !== undefined).join(': ');

function plainSection(section: SectionBlock, isWayBack: boolean): Plain<'section'> {
	const {title, aside = null, role, blocks} = section;
	return {
		...section,
		title: aside === null ? title : `${title} (${aside})`,
		blocks: plainBlocks(blocks, isWayBack || role === 'way-back'),
	};
}

export const markText = (tone: Tone | null | undefined): string =>
	tone ? `${TONE_MARKS[tone]} ` : '';

/** Writes each cell's mark and note into its text. */
function plainRow({
	cells: [first = '', ...others],
	tone,
	marks,
	notes,
	details = [],
}: TableRow): PlainRow {
	const texts = others.map(
		(cell, index) => markText(marks?.[index]) + [cell, notes?.[index]].filter(Boolean).join(' · '),
	);
	return {
		tone,
		cells: [first, ...texts],
		details: plainBlocks(details).flatMap(listTexts),
	};
}

/** A cell has no room for other blocks than texts, and a list is a text for each item. */
function listTexts(block: PlainBlock): readonly PlainItem[] {
	if (block.kind === 'list') {
		return block.items;
	}
	return block.kind === 'text' ? [block] : [];
}
