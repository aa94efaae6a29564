/** How much of a workbook is read. It stands apart from the reader, so that asking loads none of its libraries. */
export const WORKBOOK_LIMITS = {
	/** Of one sheet, or of the texts that all sheets share. RVTools writes about 4 MiB into vInfo for a thousand guests. */
	partBytes: 64 * 2 ** 20,
	/** Rows with content. */
	rows: 20_000,
	/** RVTools has about a hundred columns. Further ones are not read. */
	columns: 512,
} as const;
