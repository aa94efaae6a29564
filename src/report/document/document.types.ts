/**
 * What a command has to say, without its form: the terminal, Markdown and HTML each have a writer for it. Every text is
 * plain, and the writers escape it. What stands between backticks is code.
 */
import type {Markup} from '../markup.ts';
import type {Fact, Tone} from '../summary/answer.types.ts';

export type Document = {
	readonly title: string;
	/** What kind of document it is, such as `Plan`. */
	readonly kicker?: string | undefined;
	/** One line on where its content comes from. */
	readonly meta?: string | undefined;
	/** Whether its tables set two things side by side. A page then gives both the same width, and aims at one sheet. */
	readonly isSideBySide?: boolean | undefined;
	readonly blocks: Blocks;
};

/** Writers leave out `null`, and blocks without content. */
export type Blocks = readonly (Block | null)[];

export type Block =
	| ConclusionBlock
	| SectionBlock
	| Text
	| FactsBlock
	| List
	| TableBlock
	| CommandsBlock
	| QuoteBlock
	| Drawing;

/** The document's answer. As the first block, it is also the first line in a terminal. */
export type ConclusionBlock = {
	readonly kind: 'answer';
	readonly tone: Tone;
	readonly word: string;
	/** A page keeps its line breaks. */
	readonly text?: string | undefined;
};

export type SectionBlock = {
	readonly kind: 'section';
	readonly title: string;
	readonly blocks: Blocks;
	/** The anchor for links within a page. */
	readonly id?: string | undefined;
	readonly tone?: Tone | null | undefined;
	/** A few words beside the title. */
	readonly aside?: string | null | undefined;
	/**
	 * How the section is shown. A `step` is ticked off, a `way-back` is a rollback that must never look like a step, and
	 * `folded` opens on demand. So does `counted`, which also keeps its title on paper.
	 */
	readonly role?: 'step' | 'way-back' | 'folded' | 'counted' | undefined;
};

export type Text = {
	readonly kind: 'text';
	readonly text: string;
	readonly label?: string | undefined;
	readonly tone?: Tone | undefined;
	readonly isAside?: boolean | undefined;
	/** Whether a printed page leaves the aside out, as it does with what only helps to edit the design. */
	readonly isScreenOnly?: boolean | undefined;
};

export type FactsBlock = {readonly kind: 'facts'; readonly facts: readonly Fact[]};

export type ListItem = {
	readonly text: string;
	readonly label?: string | undefined;
	/** Words that the text begins with. A page shows them like a label, and leaves out `label`, which they would repeat. */
	readonly opening?: string | undefined;
	/** In a page, the id that the label leads to. */
	readonly link?: string | undefined;
	readonly tone?: Tone | null | undefined;
	readonly details?: Blocks | undefined;
	/** Single words that follow the label, such as `mandatory`. */
	readonly tags?: readonly string[] | undefined;
	readonly entry?: ItemEntry | undefined;
};

/** In a page, the item opens to its evidence. The other writers leave that out, and so does the printed page. */
export type ItemEntry = {
	readonly id: string;
	readonly evidence: Blocks;
};

export type List = {
	readonly kind: 'list';
	readonly items: readonly (string | ListItem)[];
	/** The most items to show. The rest are only counted. */
	readonly max?: number | undefined;
	readonly isNumbered?: boolean | undefined;
	/** The number of the first item, where the list continues another. */
	readonly firstNumber?: number | undefined;
};

export type TableRow = {
	readonly cells: readonly string[];
	readonly tone?: Tone | null | undefined;
	/** In a page: the id that the first cell leads to, and what ends the last one. */
	readonly link?: string | undefined;
	readonly markup?: Markup | undefined;
	/** The mark before each further cell, and the smaller text beneath it. */
	readonly marks?: readonly (Tone | null)[] | undefined;
	readonly notes?: readonly string[] | undefined;
	/** Short texts beneath the row, across its columns. Markdown gives them a last column. */
	readonly details?: Blocks | undefined;
	/** Whether the row is the sum of those above it, which a page sets in bold. */
	readonly isTotal?: boolean | undefined;
};

export type TableBlock = {
	readonly kind: 'table';
	readonly columns: readonly string[];
	readonly rows: readonly TableRow[];
	/** The columns that hold figures, which are aligned to the right. */
	readonly figures?: readonly string[] | undefined;
};

/** Commands that are pasted into one shell together. */
export type CommandsBlock = {
	readonly kind: 'commands';
	readonly lines: readonly string[];
	/** The machine, in words that follow "On". */
	readonly on?: string | undefined;
	/** The expected output. `text` introduces it, and has no final punctuation. */
	readonly expected?: {readonly text: string; readonly lines: readonly string[]} | undefined;
};

/** A quoted line, such as one from a log. */
export type QuoteBlock = {
	readonly kind: 'quote';
	readonly text: string;
	readonly source?: string | undefined;
};

/** What only a page can show. `lines` stand in for it elsewhere, unwrapped. */
export type Drawing = {
	readonly kind: 'drawing';
	readonly markup: Markup;
	readonly lines?: readonly string[] | undefined;
};
