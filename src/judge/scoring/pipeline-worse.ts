/** Which changes since a baseline stop a pipeline. What a run of fewer scenarios did not try does not. */
import {formatRoundTrips} from '../../core/quantity-text.ts';
import {capital} from '../../core/text.ts';
import {withoutRepeatedKind} from '../impact/failure-names.ts';
import {type Changes, changesBetween, type Compared} from './changes/changes.ts';
import {type SlowerLink, slowerLinks} from './changes/of-round-trips.ts';
import {rangeText} from './answers/latency-case.ts';
import {withRenamedParts} from './changes/renamed.ts';
import {REQUIRED} from './findings/of-failures.ts';
import type {Finding} from './findings/read.ts';
import type {Blocker} from './pipeline.schema.ts';
import type {CheckResult, Result} from './result.types.ts';

type Judged = Compared &
	Partial<Pick<Result, 'named' | 'scenarios' | 'hasRebuiltFindings' | 'latency' | 'requirements'>>;

/** Whether a blocker is one that no check or expectation of the result stands for. */
export const isOfJudgement = ({id}: Pick<Blocker, 'id'>): boolean =>
	/^(?:verdict$|(?:finding|answer|harm|protection|seeds):)/.test(id);

export const blockerIdOf = ({id}: {readonly id: string}): string => `finding:${id}`;

/** Returns the checks that got worse, gates first. The failures that cost more are one of them. */
export function checkBlockers(baseline: Judged, result: Judged): readonly Blocker[] {
	const {checks, failures} = changesBetween(withRenamedParts(baseline, result), result);
	const skipsScenarios = leavesOutScenarios(baseline, result);
	const worse = checks
		.filter(
			({check, old}) => !(skipsScenarios && check.status === 'unknown' && lacksRun(old, check)),
		)
		.map(({check, old, isLarger}) =>
			isLarger
				? {...check, reason: `${check.reason} In the baseline: ${old?.reason ?? ''}`}
				: check,
		);
	const rows = failures.filter(
		({row, old}) => !(skipsScenarios && row.status === 'unclear' && lacksRun(old, row)),
	);
	const table = result.checks.find(({id}) => id === REQUIRED);
	// Results before version 4 have no table to compare with.
	const isTableWorse =
		rows.length > 0 && baseline.consequences.length > 0 && worse.every(({id}) => id !== REQUIRED);
	const all = [...worse, ...(table && isTableWorse ? [{...table, ...costlierWords(rows)}] : [])];
	const placeOf = ({id}: CheckResult): number => result.checks.findIndex(one => one.id === id);
	return all
		.toSorted((a, b) => Number(b.gate) - Number(a.gate) || placeOf(a) - placeOf(b))
		.map(({id, status, reason}) => ({id, status: status === 'fail' ? status : 'unknown', reason}));
}

/** Returns the new findings, the lost answers, the slower links and the worse verdict, as far as the blockers in `told` do not say so already. */
export function judgementBlockers(
	baseline: Judged,
	result: Judged,
	told: readonly Blocker[],
): readonly Blocker[] {
	const {findings, answers, failures, isLessReady} = changesBetween(
		withRenamedParts(baseline, result),
		result,
	);
	const ids = new Set(told.map(({id}) => id));
	const rows = new Set(ids.has(REQUIRED) ? failures.map(({row}) => row.id) : []);
	const isTold = (finding: Finding): boolean =>
		finding.checks.some(id => ids.has(id)) || finding.failures.some(id => rows.has(id));
	// Expectations are compared one by one, and the 2 ms by the answer on latency.
	const news = findings
		.map(({finding}) => finding)
		.filter(({id, missesTwoMs}) => !id.startsWith('expectation:') && missesTwoMs !== true);
	const toldFindings = result.findings.filter(one => news.includes(one) || isTold(one));
	const found: Blocker[] = [
		...news.filter(finding => !isTold(finding)).map(findingBlocker),
		...answers
			.filter(({after}) => !toldFindings.some(({id}) => after.findings.includes(id)))
			.flatMap(answerBlocker),
	];
	found.push(
		...slowerLinks(baseline, result).flatMap(link => slowerBlocker(link, [...told, ...found])),
	);
	if (isLessReady && found.length + told.length === 0) {
		const reason = `The verdict was ${baseline.verdict}, and is ${result.verdict}. ${result.reasons.join(' ')}`;
		found.push({
			id: 'verdict',
			status: result.verdict === 'inconclusive' ? 'unknown' : 'fail',
			reason,
		});
	}
	const isUntried = ({status}: Blocker): boolean =>
		status === 'unknown' && leavesOutScenarios(baseline, result);
	return baseline.hasRebuiltFindings === true ? [] : found.filter(one => !isUntried(one));
}

const findingBlocker = (finding: Finding): Blocker => ({
	id: blockerIdOf(finding),
	status: finding.unanswered === true ? 'unknown' : 'fail',
	reason: finding.text,
});

function answerBlocker({question, becomes, before, after}: Changes['answers'][number]): Blocker[] {
	const reason = `${capital(question)}: ${after.text} In the baseline: ${before.text}`;
	const status = becomes === 'no' ? 'fail' : 'unknown';
	return becomes === null ? [] : [{id: `answer:${question}`, status, reason}];
}

/** A slower link has no blocker of its own if one that is as certain is about it already. */
function slowerBlocker(link: SlowerLink, told: readonly Blocker[]): readonly Blocker[] {
	const {spare, before, after, missedMs, isCertain} = link;
	const id = spare === null ? 'answer:latency' : 'spare-links';
	const status = isCertain ? 'fail' : 'unknown';
	const ids = spare === null ? [id, 'ring-latency', 'finding:ring-latency'] : [id];
	if (
		told.some(
			one => one.id === id || (ids.includes(one.id) && (one.status === 'fail' || !isCertain)),
		)
	) {
		return [];
	}
	const subject =
		spare === null
			? 'Idle round trips'
			: `On the spare link ${spare.link} (${spare.over}), round trips`;
	const miss = `${isCertain ? 'miss' : 'probably miss'} ${formatRoundTrips(missedMs)}`;
	const reason = `${subject} take ${rangeText(after)}, and ${miss}. In the baseline: ${rangeText(before)}.`;
	return [{id, status, reason}];
}

/** A run's id is its scenario's name, followed by its target and its seed. */
export const scenarioOfRun = (id: string): string => id.split(/[:~]/)[0] ?? id;

/** Whether the result is of named scenarios, and the baseline ran others besides. */
function leavesOutScenarios(
	{scenarios: old = []}: Judged,
	{named, scenarios = []}: Judged,
): boolean {
	const ran = new Set(scenarios.map(({id}) => scenarioOfRun(id)));
	return (
		named === true &&
		old.some(({id, status}) => status === 'completed' && !ran.has(scenarioOfRun(id)))
	);
}

type WithEvidence = Pick<CheckResult, 'evidence'>;

/** Whether a run answered the baseline's question, and none has answered it now. */
const lacksRun = (old: WithEvidence | null | undefined, now: WithEvidence): boolean =>
	(old?.evidence ?? 'static') !== 'static' && now.evidence === 'static';

const NAMED_MAX = 10;

function costlierWords(rows: Changes['failures']): Pick<CheckResult, 'status' | 'reason'> {
	const named = rows
		.slice(0, NAMED_MAX)
		.map(({row, how}) => `${withoutRepeatedKind(row)} (${how})`);
	const more = rows.length > NAMED_MAX ? `; and ${rows.length - NAMED_MAX} more` : '';
	return {
		status: rows.every(({row}) => row.status === 'unclear') ? 'unknown' : 'fail',
		reason: `Failures that cost more: ${named.join('; ')}${more}.`,
	};
}
