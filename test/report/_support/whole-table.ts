import type {Result} from '../../../src/judge/scoring/result.types.ts';
import {type Finding, rowsOfFinding} from '../../../src/judge/scoring/findings/read.ts';
import {isOfKind} from '../../../src/model/network/failure-ids.ts';
import {isInTable} from '../../../src/report/summary/risks.ts';
import {type ShortLine, shortTable} from '../../../src/report/summary/short-table.ts';
import {costText} from '../../../src/outcome/words/findings.ts';

/** The lines of the whole table of failures, without those of parts that fail with their links up. */
export function listWholeTable(result: Result): readonly ShortLine[] {
	const {lines, minorLines, outsideLines} = shortTable(result);
	return [...lines, ...minorLines, ...outsideLines].filter(({isSilent}) => !isSilent);
}

export const findLine = (result: Result, failure: string): ShortLine | undefined =>
	listWholeTable(result).find(({rows}) => rows.some(({id}) => id === failure));

/** What the details have to say of a finding: its text, or in the table the reason of one of its failures. A lost node or site needs only its cell. */
export const listTellings = (finding: Finding, result: Result): readonly string[] =>
	isInTable(finding, result)
		? rowsOfFinding(finding, result).map(row =>
				row.status === 'survived' && (row.part === 'node' || isOfKind(row.id, 'site'))
					? ''
					: costText(row),
			)
		: [finding.text];
