/** What all forms of a guest list have in common. */

/** What is wrong, and how to correct it. */
export type Mistake = readonly [what: string, remedy: string];

export type Row = {
	/** Counts from 1, as a spreadsheet does. */
	readonly number: number;
	readonly cells: readonly string[];
	/** Why the cells cannot be trusted. It matters only below the headings. */
	readonly flaw?: Mistake | undefined;
	/** Whether a workbook hides the row, as its filters do. */
	readonly isHidden?: boolean;
	/** What stands in the columns that a workbook hides. `cells` has gaps there. */
	readonly hiddenCells?: readonly string[];
	/** The columns in which a merged cell reaches down from a row above. */
	readonly fromAbove?: ReadonlySet<number>;
};

/** A sheet of a workbook, or one way to split a text. Its rows are read only as far as they are asked for. */
export type Table = {
	readonly sheet?: string;
	readonly rows: Iterable<Row> | AsyncIterable<Row>;
	/** Set if the rows are the entries of a list in JSON, and not lines of the file. */
	readonly isJson?: true;
};
