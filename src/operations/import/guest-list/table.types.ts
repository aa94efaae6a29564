/** A workbook's numbers stay numbers, so that their decimal point is never in doubt. */

/** A sheet of a workbook, or a text that is split at one separator. */
export type Table = {
	readonly sheet?: string;
	readonly rows: readonly (readonly string[])[];
	/** The index of the first row with a quotation mark that does not pair up. */
	readonly brokenRow?: number | undefined;
};
