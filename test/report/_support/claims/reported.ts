import {report} from '../../../../src/app/index.ts';
import type {ReportInput} from '../../../../src/report/report.types.ts';
import {failureTable} from '../../../../src/report/summary/failure-table.ts';
import {shortTable} from '../../../../src/report/summary/short-table.ts';
import type {Reported} from './law.ts';

const listIds = (rows: readonly {readonly id: string}[]): readonly string[] =>
	rows.map(({id}) => id);

/** The product says only which failures a line stands for. What they did is left to the laws. */
export const writeReport = async (proof: ReportInput): Promise<Reported> => ({
	...proof,
	text: await report(proof, 'markdown'),
	lineKeys: {
		short: shortTable(proof.result).lines.map(({cells: [title = ''], rows}) => ({
			title,
			// The runs of a row are those of a lost link.
			failures: /(hangs|goes silent|works one way)$/.test(title) ? [] : listIds(rows),
		})),
		full: failureTable(proof.result).lines.map(({title, rows}) => ({
			title,
			failures: listIds(rows),
		})),
	},
});
