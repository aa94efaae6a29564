/** The findings that the table of failures does not hold, each under its state, with its cost, its remedy and the way to accept it. */
import {groupBy} from '../../core/group-by.ts';
import {joined} from '../../core/text.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {
	type Finding,
	isOfCheck,
	riskLeftText,
	withDrawback,
	withPurchase,
} from '../../judge/scoring/findings/read.ts';
import type {CheckResult, Result} from '../../judge/scoring/result.types.ts';
import {shownScore} from '../words.ts';
import {aside, list, section, text} from '../document/blocks.ts';
import type {Block, Blocks, ListItem, SectionBlock} from '../document/document.types.ts';
import {findingTone, fixLabel, isGuess, scoreCostText, stateWords} from '../summary/findings.ts';
import {describeLatencyWayOut} from '../summary/latency-way-out.ts';
import {isInTable} from '../summary/risks.ts';
import {explainScoreCap} from '../summary/score-cap.ts';
import {purposeText, readyForText} from '../summary/verdict-scope.ts';
import {isUntried, shownRemedy} from '../../judge/scoring/findings/untried.ts';
import {EVIDENCE_TAGS} from '../../outcome/words/evidence.ts';
import {logLinks} from './logs.ts';
import type {CheckId} from '../../model/network/check-id.types.ts';

export function stateHeading(finding: Finding): string {
	const {state, unanswered, harm} = finding;
	if (state === 'to-decide' && harm === 'data') {
		return `${stateWords(finding)}: data at risk`;
	}
	return state === 'blocks' && unanswered === true ? 'No answer' : stateWords(finding);
}

/** These findings, beneath the reason for a guessed purpose. The first page has the goal. */
export function findingsSection(result: Result, runs: readonly ScenarioRun[]): SectionBlock {
	const guess =
		result.readyFor && [purposeText(result), readyForText(result)].filter(Boolean).join(' ');
	const none = text(
		result.findings.length === 0 ? 'None: no check speaks against the design.' : null,
	);
	return {
		...section(
			'Findings',
			aside(guess),
			aside(explainScoreCap(result)),
			none,
			...findingSections(result, runs),
		),
		id: 'findings',
	};
}

export function findingSections(
	result: Result,
	runs: readonly ScenarioRun[] = [],
): readonly SectionBlock[] {
	const others = result.findings.filter(finding => !isInTable(finding, result));
	return [...groupBy(others, stateHeading)].map(([heading, findings]) =>
		section(heading, list(findings.map(finding => detailedItem(finding, result, runs)))),
	);
}

/** Builds a finding's item. A check's title explains the figures in its reason, while a finding about a guess needs no title. */
export function findingItem(finding: Finding, assumed?: Result['assumed']): ListItem {
	const {title, text: words} = finding;
	return {
		tone: findingTone(finding),
		...(isOfCheck(finding) && !isGuess(finding, assumed) && {label: title}),
		text: words,
	};
}

function detailedItem(finding: Finding, result: Result, runs: readonly ScenarioRun[]): ListItem {
	const item = findingItem(finding, result.assumed);
	return {
		...item,
		tags: [
			item.label === undefined ? null : EVIDENCE_TAGS[finding.evidence],
			describeScoreCost(finding, result),
		].filter(tag => tag !== null),
		details: findingDetails(finding, result, runs),
	};
}

export const describeScoreCost = (finding: Finding, result: Result): string | null =>
	shownScore(result) === null ? null : scoreCostText(finding, result);

export const withPoints = (words: string, points: string | null): string =>
	points === null ? words : `${words} (${points})`;

/** What stands beneath a finding: its remedy, the way to accept it, and its logs. */
export function findingDetails(
	finding: Finding,
	result: Result,
	runs: readonly ScenarioRun[],
): Blocks {
	const {alternative, acceptance, accepted} = finding;
	const wayOut = finding.id === 'ring-latency' ? describeLatencyWayOut(result, 'engineer') : null;
	return [
		{...aside(describeOtherWarnings(finding, result)), label: 'Also'},
		fixBlock(finding, result),
		{
			...aside(
				alternative &&
					withDrawback(withPurchase(alternative.remedy, alternative.toBuy), alternative),
			),
			label: 'Alternative',
		},
		{...aside(wayOut ?? acceptance), isScreenOnly: true},
		{...aside(accepted?.because), label: 'Accepted because'},
		logLinks(finding, result, runs),
	];
}

export const fixBlock = (finding: Finding, result: Result): Block =>
	remedyBlock(fixText(finding, result), fixLabel(finding, result));

/** These checks only sum up the table of failures. */
const OF_THE_TABLE: readonly string[] = [
	'required-failures-survived',
	'single-points-of-failure',
	'quorum-through-every-single-failure',
	'storage-through-every-single-failure',
] satisfies readonly CheckId[];

/** Whether a finding has the check's words, or reports the failures that the check sums up. */
export function isReported({id, status, reason}: CheckResult, {findings}: Result): boolean {
	const isSum = status === 'fail' && OF_THE_TABLE.includes(id);
	return findings.some(
		({id: findingId, text, quotes = [], checks, failures}) =>
			[findingId, ...quotes].includes(id) ||
			text === reason ||
			(isSum && checks.includes(id) && failures.length > 0),
	);
}

/** Names the warnings that have no finding of their own, beneath the first finding that they belong to. */
function describeOtherWarnings(finding: Finding, result: Result): string {
	return result.checks
		.filter(
			check =>
				(check.status === 'fail' || check.status === 'unknown') &&
				result.findings.find(({checks}) => checks.includes(check.id)) === finding &&
				!isReported(check, result),
		)
		.map(check => `${check.title}.`)
		.join(' ');
}

/** A repair that stands above, as next steps or under another finding, is only referred to. A note needs no action, so it gets no untried advice. */
function fixText(finding: Finding, {nextSteps, findings: all}: Result): string | null {
	const {id, state, remedy, toBuy, drawback, repair, riskLeft} = finding;
	if (remedy === null || (state === 'note' && isUntried(remedy))) {
		return null;
	}
	const steps = nextSteps.filter(
		({kind, change = '', findings}) =>
			findings.includes(id) && (repair === undefined ? kind === 'advice' : repair.includes(change)),
	);
	if (steps.length === 0 || steps.length < (repair?.length ?? 0)) {
		const first =
			all.find(other => other.repair !== undefined && other.remedy === remedy) ?? finding;
		return first === finding
			? withDrawback(withPurchase(remedy, toBuy), {drawback})
			: `The same as for “${first.title}”.`;
	}
	// A repair may only lift the block, and leave it to a later step to remove the finding.
	const isWhole = riskLeft === undefined && finding.repairByFailure === undefined;
	const places = nextSteps.flatMap((step, index) =>
		steps.includes(step) || (isWhole && step.removes?.includes(id) === true)
			? `step ${index + 1} (${step.need})`
			: [],
	);
	const rest = riskLeft === undefined ? '' : ` ${riskLeftText(riskLeft)}`;
	return `See ${joined(places)} above.${rest}`;
}

/** A remedy beneath its finding or check. Advice that was not tried brings its own label. */
export const remedyBlock = (remedy: string | null, label: string): Block =>
	remedy !== null && isUntried(remedy) ? text(shownRemedy(remedy)) : {...text(remedy), label};
