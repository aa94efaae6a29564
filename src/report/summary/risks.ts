/** Decides where the first screen reports each risk. A risk counts as reported only if its own words are printed. */
import {isSubset} from 'es-toolkit/array';
import {
	type Finding,
	gistOf,
	isOfCheck,
	listOpenFindings,
	UNTESTED,
	type WithFindings,
	isGap,
} from '../../judge/scoring/findings/read.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {listLeadingStatements} from './answers.ts';
import {shortTable} from './short-table.ts';
import type {StoredAnswer} from '../../judge/scoring/answers/schema.ts';
import {findLeadingLoad} from '../../judge/scoring/answers/statements/slower-figures.ts';
import type {Statement} from '../../judge/scoring/answers/statements/statement.ts';

/** The findings that are to decide. The checks without an answer count only where they alone make the verdict "with risks". */
export function countedRisks(result: WithFindings): readonly Finding[] {
	const open = listOpenFindings(result);
	return result.verdict === 'ready-with-risks' && open.length === 0
		? result.findings.filter(({id}) => id === UNTESTED)
		: open.filter(({state}) => state === 'to-decide');
}

/** The risks that are reported neither in the table, nor in the answer on latency, nor as the reason of a step. */
export const listUnreportedRisks = (result: Result): readonly Finding[] =>
	countedRisks(result).filter(
		risk =>
			risk.waitsFor === undefined &&
			!isOfFailures(risk) &&
			!isReportedAbove(risk, result) &&
			!result.nextSteps.some(step => step.reasonOf === risk.id),
	);

/** Such a risk has its lines in the table, or means nothing yet because the cluster is broken before anything fails. */
const isOfFailures = (finding: Finding): boolean =>
	!isOfCheck(finding) && finding.failures.length > 0;

/** Whether a finding is told by its lines in the whole table, which then have its remedy. */
export function isInTable(finding: Finding, result: Result): boolean {
	const {lines, minorLines, outsideLines} = shortTable(result);
	const listed = [...lines, ...minorLines, ...outsideLines].flatMap(line =>
		line.isSilent ? [] : line.rows.map(({id}) => id),
	);
	return (
		finding.id.startsWith('failures:') &&
		isOfFailures(finding) &&
		isSubset(listed, finding.failures)
	);
}

/** Whether a finding has its lines in the table, or is what an answer says to be broken, unknown or too slow. */
export function isReportedAbove(finding: Finding, result: Result): boolean {
	const {failures} = finding;
	const isInAnswer = listLeadingStatements(result).some(statement =>
		tells(statement, finding, result),
	);
	const hasLine = shortTable(result).lines.some(({rows}) =>
		rows.some(row => failures.includes(row.id)),
	);
	return isInAnswer || (isOfFailures(finding) && hasLine);
}

function tells(statement: Statement, finding: Finding, {answers}: Result): boolean {
	const {question, mark, isBroken} = statement;
	const isReason = statement.finding?.id === finding.id;
	const isUnknownFor = (answer: Pick<StoredAnswer, 'findings'> | undefined): boolean =>
		isGap(finding) && mark === 'unknown' && answer?.findings.includes(finding.id) === true;
	if (question === 'latency') {
		return isReason || finding.missesTwoMs === true || isUnknownFor(answers.latency);
	}
	const isGapOfGuests = finding.id === 'gap:guest-network' || isUnknownFor(answers.guests);
	return (isBroken === true && isReason) || (question === 'users' && isGapOfGuests);
}

/** A risk's line. The sizes of buffers are left to the details. */
export function riskText(finding: Finding, result: Result): string {
	const {latency} = result.answers;
	const cause = (latency && findLeadingLoad(latency))?.cause ?? null;
	const hasGist = result.checks.some(({id, gist}) => id === finding.id && gist !== undefined);
	return finding.id === 'ring-under-load' &&
		finding.unanswered === true &&
		cause !== null &&
		!hasGist
		? `Round trips may exceed the limit when ${cause}.`
		: gistOf(finding, result);
}
