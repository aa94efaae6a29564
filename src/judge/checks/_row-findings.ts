/** Turns the findings of the impact table into the reason and the values of a check. */
import {listed} from '../../core/text.ts';
import type {RowFinding} from '../impact/findings.ts';
import {joinSentences} from './_sentences.ts';

/** So many findings are quoted in full. Of the others, only the failures are named. */
const FINDINGS_MAX = 3;

export function describeRowFindings(findings: readonly RowFinding[]): string {
	const left = findings.slice(FINDINGS_MAX).flatMap(({rows}) => rows.map(({title}) => title));
	return joinSentences(
		...findings.slice(0, FINDINGS_MAX).map(({text}) => text),
		left.length > 0 && `The table has other causes for ${listed(left)}.`,
	);
}

export const causesValue = (findings: readonly RowFinding[]): string =>
	findings.map(({cause}) => cause).join(', ');
