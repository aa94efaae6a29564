/** The causes of a red comparison in words. Each is one entry on the screen, one line of the summary, one annotation and one JUnit failure. */
import {partition, uniq} from 'es-toolkit/array';
import {counted} from '../../core/text.ts';
import {formatRemedyWithDrawback, UNTESTED} from '../../judge/scoring/findings/read.ts';
import {
	type Blocker,
	isOfJudgement,
	pipelineOf,
	SILENT_FAILURES,
} from '../../judge/scoring/pipeline.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {regressionsOf} from './regressions.ts';
import {silentRemedyText} from './steps.ts';
import {REQUIRED_FAILURES_CHECK} from '../../judge/scoring/rules/failure-table.ts';

/** The titles of the blockers that are no check, by the first word of their id. */
const TITLES: Readonly<Record<string, string>> = {
	[REQUIRED_FAILURES_CHECK]: 'A failure costs more',
	answer: 'An answer got worse',
	finding: 'A finding is new',
	harm: 'A fault does more harm',
	'not-judged': 'An answer was lost',
	protection: 'A protection was weakened',
	run: 'A run no longer ends',
	seeds: 'A test fails with more seeds',
	silent: 'A failure with its links up costs more',
	verdict: 'The verdict got worse',
};

/** Each cause has the tests that it fails, what it does to the design, and the key that accepts both. What nobody can accept comes last. */
export function listCauses(result: Result) {
	const {blockers, causes = []} = pipelineOf(result);
	const grouped = new Set(causes.flatMap(cause => cause.blockers.map(({id}) => id)));
	const rest = {
		blockers: blockers.filter(({id}) => !grouped.has(id)),
		findings: [],
		key: undefined,
	};
	return [...causes, rest].map(({blockers: own, findings, key}) => {
		const [ofDesign, ofTests] = partition(
			own,
			one => isOfJudgement(one) || result.checks.some(({id}) => id === one.id),
		);
		const design = describeCause(ofDesign, findings, result);
		return {key, tests: regressionsOf(result, ofTests), design};
	});
}

/** The first blocker names the cause, and the others are its `effects`. Further checks that have no answer are only counted. */
function describeCause(
	blockers: readonly Blocker[],
	findingIds: readonly string[],
	result: Result,
) {
	const [first, ...others] = blockers;
	if (first === undefined) {
		return null;
	}
	const checkOf = ({id, status}: Blocker) =>
		result.checks.find(check => check.id === id && check.status === status);
	const [open, failed] = partition(others, one => one.status === 'unknown' && !!checkOf(one));
	const findings = result.findings.filter(({id}) => id !== UNTESTED && findingIds.includes(id));
	const remedies = [
		...findings.map(formatRemedyWithDrawback),
		blockers.some(({id}) => id === SILENT_FAILURES) ? silentRemedyText(result) : null,
	];
	const title = TITLES[first.id.split(':')[0] ?? ''];
	return {
		...first,
		blockers,
		findings,
		title: title ?? checkOf(first)?.title ?? 'A check got worse',
		isOfCheck: title === undefined,
		effects: [
			...uniq([first, ...failed].map(({reason}) => reason)).slice(1),
			...(open.length > 0
				? [`There is no answer to ${counted(open.length, 'further check')}.`]
				: []),
		],
		remedies: uniq(remedies.filter(remedy => remedy !== null)),
	};
}

export type DesignCause = NonNullable<ReturnType<typeof describeCause>>;

/** A check's figures need its title. */
export const headlineOfCause = ({isOfCheck, title, reason}: DesignCause): string =>
	isOfCheck ? `${title}. ${reason}` : reason;
