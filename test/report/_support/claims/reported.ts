import {report} from '../../../../src/app/index.ts';
import type {ReportInput} from '../../../../src/report/report.types.ts';
import {
	listWorstOutsideLines,
	type ShortLine,
	shortTable,
} from '../../../../src/report/summary/short-table.ts';
import type {LineKey, Reported} from './law.ts';

/** The runs of a row are those of a lost link, so a silent line has none. */
const toKey = ({cells: [title = ''], rows, isSilent}: ShortLine): LineKey => ({
	title,
	failures: isSilent ? [] : rows.map(({id}) => id),
});

/** The product says only which failures a line stands for. What they did is left to the laws. */
export async function writeReport(proof: ReportInput): Promise<Reported> {
	const table = shortTable(proof.result);
	const {lines, minorLines, outsideLines} = table;
	return {
		...proof,
		text: await report(proof, 'markdown'),
		lineKeys: {
			short: [...lines, ...listWorstOutsideLines(table)].map(toKey),
			full: [...lines, ...minorLines, ...outsideLines].map(toKey),
		},
	};
}
