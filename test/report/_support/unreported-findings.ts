/** Finds the open findings about which a first screen or a first page is silent. */
import {type Finding, gistOf, listOpenFindings} from '../../../src/judge/scoring/findings/read.ts';
import type {Result} from '../../../src/judge/scoring/result.types.ts';
import {answersOf, listLeadingStatements} from '../../../src/report/summary/answers.ts';
import {shortTable} from '../../../src/report/summary/short-table.ts';

export const letters = (text: string): string => text.replaceAll(/[^\p{L}\d]/gu, '').toLowerCase();

/**
 * A finding is reported by a step's reason, its line in the table, an answer, or its own words, and a blocker also by the step that
 * lifts it. What waits for a split of the cluster is left out, and so is the risk of a failure in a cluster that is broken already.
 */
export function findUnreportedFindings(shown: string, result: Result): readonly string[] {
	const says = (text: string): boolean => letters(shown).includes(letters(text));
	// A cell of the table may be wrapped around those of other columns.
	const hasWords = (cell: string): boolean => cell.split(' ').every(says);
	const {lines} = shortTable(result);
	const isBroken = listLeadingStatements(result).some(statement => statement.isBroken);
	const latency = answersOf(result).find(({id}) => id === 'latency');
	// A question that several findings share is asked once.
	const partsOf = (candidate: Finding) =>
		candidate.unanswered === true
			? gistOf(candidate, result).split(/(?<=[.?]) /)
			: [gistOf(candidate, result)];
	const otherWords = new Map([
		['gap:guests', 'the design has no guests'],
		['gap:guest-network', 'the design has no guest network'],
		['gap:latency', latency?.tone === 'unknown' ? latency.cause : undefined],
		['ring-under-load', 'Round trips may exceed the limit when'],
	]);
	const saysInOtherWords = ({id}: Finding): boolean => {
		const words = otherWords.get(id);
		return words !== undefined && says(words);
	};
	const isMeaningless = ({state, failures}: Finding): boolean =>
		isBroken && state !== 'blocks' && failures.length > 0;
	const isReported = (finding: Finding): boolean =>
		result.nextSteps.some(
			({findings, reasonOf, text, why}) =>
				(reasonOf === finding.id && says(why)) ||
				(finding.state === 'blocks' && findings.includes(finding.id) && says(text)),
		) ||
		lines.some(
			({rows, cells}) =>
				rows.some(({id}) => finding.failures.includes(id)) && cells.every(hasWords),
		) ||
		(result.answers.latency?.about === finding.id && says(latency?.cause ?? '')) ||
		(finding.missesTwoMs === true && says('Not below 2 ms')) ||
		isMeaningless(finding) ||
		saysInOtherWords(finding) ||
		partsOf(finding).every(says);
	return listOpenFindings(result)
		.filter(candidate => candidate.waitsFor === undefined && !isReported(candidate))
		.map(({id}) => id);
}
