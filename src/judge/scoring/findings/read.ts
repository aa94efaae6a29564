/** Reads the findings of a result for display, without loading the checks. */

import type {CheckResult, Result} from '../result.types.ts';

import {type Finding, FINDING_STATES} from './schema.ts';
import {groupRowsIntoFindings} from '../../impact/findings.ts';
import {joined} from '../../../core/text.ts';

export type {Finding} from './schema.ts';
import {shownRemedy} from './untried.ts';
import {findById} from '../../../core/named-items.ts';

export type WithFindings = Pick<Result, 'findings' | 'checks' | 'consequences'> &
	Partial<Pick<Result, 'verdict'>>;

/** The id of the finding for the checks that have no answer yet. */
export const UNTESTED = 'untested';

/** The id of the finding that storage pauses for longer than guests may wait. */
export const DISK_TIMEOUT = 'time:guest-disk-timeout';

/** Whether a finding blocks or needs a decision. The note that nothing has run yet does neither. */
export const isOpenFinding = ({id, state}: Pick<Finding, 'id' | 'state'>): boolean =>
	id !== UNTESTED && (state === 'blocks' || state === 'to-decide');

export const listOpenFindings = ({findings}: Pick<Result, 'findings'>): readonly Finding[] =>
	findings.filter(isOpenFinding);

/** Whether the design misses 2 ms, and its owner has not accepted that. */
export const missesTwoMs = (result: Pick<Result, 'findings'>): boolean =>
	listOpenFindings(result).some(finding => finding.missesTwoMs === true);

/** The finding for each row of the impact table, by the row's id. */
export function findingsByFailure(result: WithFindings): ReadonlyMap<string, Finding> {
	return new Map(
		result.findings.flatMap(finding => finding.failures.map(id => [id, finding] as const)),
	);
}

export const rowsOfFinding = ({failures}: Finding, {consequences}: WithFindings) =>
	failures.flatMap(failure => findById(consequences, failure) ?? []);

/** Whether the verdict is open only because the design has not been run. */
export function foundNoFlaw(result: WithFindings): boolean {
	const {verdict = 'inconclusive', findings} = result;
	return (
		verdict === 'inconclusive' &&
		findings.some(({id, state}) => id === UNTESTED && state !== 'to-decide') &&
		findings.every(({id, state}) => id === UNTESTED || state !== 'blocks')
	);
}

/**
 * Whether a check that did not pass is only a note: it depends on a guess that nobody is asked about, or finds a breach of a vendor's rule that does
 * little harm.
 */
export const isNoted = ({status, gate, isNote}: CheckResult): boolean =>
	(status === 'unknown' || status === 'fail') && !gate && isNote === true;

/** Whether only a run can answer the check. */
export const awaitsRun = ({awaits}: CheckResult): boolean =>
	awaits === 'run' || awaits === 'simulator';

/** Whether a finding has the words of a check, and not those of failures. */
export const isOfCheck = ({id, checks}: Pick<Finding, 'id' | 'checks'>): boolean =>
	id === checks[0];

/** What a finding says without its symptoms and its similar cases: the reason of its check, or the cost of its worst failure. */
export function mainText(finding: Finding, {checks, consequences}: WithFindings): string {
	if (isOfCheck(finding)) {
		return findById(checks, finding.id)?.reason ?? finding.text;
	}
	const worst = consequences.filter(({id}) => id === finding.failures[0]);
	return groupRowsIntoFindings(worst, consequences)[0]?.text ?? finding.text;
}

/** What a finding says on the first screen. Unlike a check's title, it names its subject. */
export const gistOf = (finding: Finding, judged: WithFindings): string =>
	findById(judged.checks, finding.id)?.gist ?? mainText(finding, judged);

/** A check's title as a part of a sentence. Names and abbreviations keep their capital. */
export const titleAsClause = ({title}: Pick<Finding, 'title'>): string =>
	title.replace(/^(?!Ceph|Gluster|Pacemaker|Proxmox)[A-Z][a-z]*\b/, word => word.toLowerCase());

/** Turns a check's passing title into `Unknown whether …`. */
export function doubtTitle(title: string): string {
	const claim = title.replace(/^(Unknown whether|Not confirmed:) /, '');
	return `Unknown whether ${titleAsClause({title: claim})}`;
}

export const riskLeftText = (text: string): string => `Part of the risk remains: ${text}`;

export const withPurchase = (text: string, toBuy: readonly string[] = []): string =>
	toBuy.length === 0 ? text : `${text} To buy: ${joined(toBuy)}.`;

/** Whoever prints a repair prints its drawback too. */
export const withDrawback = (text: string, {drawback}: Pick<Finding, 'drawback'>): string =>
	drawback === undefined ? text : `${text} Drawback: ${drawback}`;

/** A finding's remedy as people read it, or `null` if it has none. */
export const formatRemedyWithDrawback = (
	finding: Pick<Finding, 'remedy' | 'drawback'>,
): string | null =>
	finding.remedy === null ? null : withDrawback(shownRemedy(finding.remedy), finding);

export const isBlocker = ({state}: Pick<Finding, 'state'>): boolean => state === 'blocks';

export const listBlockers = (result: Pick<Result, 'findings'>): readonly Finding[] =>
	listOpenFindings(result).filter(isBlocker);

export const listRisksToDecide = (result: Pick<Result, 'findings'>): readonly Finding[] =>
	listOpenFindings(result).filter(({state}) => state === 'to-decide');

/** Returns the result of a check, provided that it has this status. */
export const findCheckWith = (
	{checks}: Pick<Result, 'checks'>,
	wanted: string,
	wantedStatus: CheckResult['status'],
): CheckResult | undefined =>
	checks.find(({id, status}) => id === wanted && status === wantedStatus);

/** The id of the finding that the design lacks the link that corosync uses. */
export const LINK_GAP = 'gap:corosync-link';

/** The id of the note that a part can take quorum or every guest if it fails with its links up. */
export const SILENT_OUTAGE = 'silent:outage';

/** Whether a finding is about something that the design leaves out. */
export const isGap = ({id}: Pick<Finding, 'id'>): boolean => id.startsWith('gap:');

type Ranked = Pick<Finding, 'state' | 'unanswered'>;

/** Sorts findings by state, the most severe first. Within a state, a known flaw comes before an unanswered question. */
export const compareFindingSeverity = (a: Ranked, b: Ranked): number =>
	FINDING_STATES.indexOf(a.state) - FINDING_STATES.indexOf(b.state) ||
	Number(a.unanswered === true) - Number(b.unanswered === true);

/** Whether a finding makes the design not ready: it blocks, and is not merely unanswered. */
export const isFatal = ({state, unanswered}: Ranked): boolean =>
	state === 'blocks' && unanswered !== true;

/** Lists the findings that keep a verdict from being ready: those that block, and the note on mandatory checks without an answer. */
export const listObstacles = ({
	findings,
	checks,
}: Pick<Result, 'findings' | 'checks'>): readonly Finding[] =>
	findings.filter(
		finding =>
			isBlocker(finding) ||
			(finding.id === UNTESTED && checks.some(({id, gate}) => gate && finding.checks.includes(id))),
	);

/** Whether a finding asks for what settles one of the answers, such as a ping or the guests' network. */
export const leavesAnswerOpen = (
	{id, unanswered}: Finding,
	{answers}: Pick<Result, 'answers'>,
): boolean =>
	unanswered === true &&
	[answers.latency, answers.quorum, answers.guests].some(
		answer =>
			answer?.findings.includes(id) === true &&
			(answer.mark === 'unknown' || id === 'ring-latency'),
	);
