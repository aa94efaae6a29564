/** Decides where the first screen reports each risk. A risk counts as reported only if its own words are printed. */
import {
	type Finding,
	gistOf,
	isOfCheck,
	listOpenFindings,
	UNTESTED,
	type WithFindings,
} from '../../judge/scoring/findings/read.ts';
import type {NextStep} from '../../judge/scoring/next-steps.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {isGap} from '../../judge/scoring/findings/of-gaps.ts';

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
			!isReportedAbove(risk, result) &&
			!result.nextSteps.some(step => reasonOf(step) === risk.id),
	);

/** The id of the finding that is a step's reason, or `null` if it has none. Earlier releases did not store it, but listed the most severe finding first. */
export const reasonOf = ({reasonOf: id, findings}: NextStep): string | null =>
	id === undefined ? (findings[0] ?? null) : id;

/** Whether a finding is about failures, which have their lines in the table, or is what an answer says to be unknown or too slow. */
export function isReportedAbove(finding: Finding, {answers: {latency, guests}}: Result): boolean {
	// Earlier releases did not store `about`.
	const about = latency?.about === undefined ? latency?.findings[0] : latency.about;
	const isOfLatency = finding.id === about || finding.missesTwoMs === true;
	const isOfAnswer =
		[latency, guests].some(
			answer => answer?.mark === 'unknown' && answer.findings.includes(finding.id),
		) ||
		(finding.id === 'gap:guest-network' && guests?.isAccessUnchecked === true);
	return (
		isOfLatency ||
		(isGap(finding) && isOfAnswer) ||
		(!isOfCheck(finding) && finding.failures.length > 0)
	);
}

/** A risk's line. The sizes of buffers are left to the details. */
export function riskText(finding: Finding, result: Result): string {
	const cause = result.answers.latency?.loaded?.cause ?? null;
	const hasGist = result.checks.some(({id, gist}) => id === finding.id && gist !== undefined);
	return finding.id === 'ring-under-load' &&
		finding.unanswered === true &&
		cause !== null &&
		!hasGist
		? `Round trips may exceed the limit when ${cause}.`
		: gistOf(finding, result);
}
