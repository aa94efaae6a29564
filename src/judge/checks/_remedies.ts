/** The findings of the impact table, as the reason of a check. */
import type {RowFinding} from '../impact/judging.ts';
import {listed} from '../../core/text.ts';

/** Further findings are counted; the table has them all. */
const FINDINGS_MAX = 3;

export function findingsText(findings: readonly RowFinding[]): string {
	const left = findings.slice(FINDINGS_MAX).flatMap(({rows}) => rows.map(({title}) => title));
	return [
		...findings.slice(0, FINDINGS_MAX).map(({text}) => text),
		...(left.length === 0 ? [] : [`The table has other causes for ${listed(left)}.`]),
	].join(' ');
}

export const causesValue = (findings: readonly RowFinding[]): string =>
	findings.map(({cause}) => cause).join(', ');
