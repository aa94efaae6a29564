/** Every finding under its state, with its cost, its remedy and the way to accept it. */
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
import type {Result} from '../../judge/scoring/result.types.ts';
import {shownScore} from '../words.ts';
import {aside, list, section, text} from '../document/blocks.ts';
import type {Block, ListItem, SectionBlock} from '../document/document.types.ts';
import {anchor} from '../page/parts.ts';
import {findingTone, fixLabel, isGuess, scoreCostText, stateWords} from '../summary/findings.ts';
import {purposeText, readyForText} from '../summary/verdict-scope.ts';
import {isUntried, shownRemedy} from '../../judge/scoring/findings/untried.ts';
import {logLinks} from './logs.ts';

export function stateHeading(finding: Finding): string {
	const {state, unanswered, harm} = finding;
	if (state === 'to-decide' && harm === 'data') {
		return `${stateWords(finding)}: data at risk`;
	}
	return state === 'blocks' && unanswered === true ? 'No answer' : stateWords(finding);
}

/** All findings, beneath the reason for a guessed purpose. The first page has the goal. */
export function findingsSection(result: Result, runs: readonly ScenarioRun[]): SectionBlock {
	const guess =
		result.readyFor && [purposeText(result), readyForText(result)].filter(Boolean).join(' ');
	const none = text(
		result.findings.length === 0 ? 'None: no check speaks against the design.' : null,
	);
	return {
		...section('Findings', aside(guess), none, ...findingSections(result, runs)),
		id: 'findings',
	};
}

export function findingSections(
	result: Result,
	runs: readonly ScenarioRun[] = [],
): readonly SectionBlock[] {
	return [...groupBy(result.findings, stateHeading)].map(([heading, findings]) =>
		section(heading, list(findings.map(finding => detailedItem(finding, result, runs)))),
	);
}

/** Builds a finding's item. A check's title explains the figures in its reason, while a finding about a guess needs no title. */
export function findingItem(finding: Finding, assumed?: Result['assumed']): ListItem {
	const {id, title, text: words} = finding;
	return {
		tone: findingTone(finding),
		...(isOfCheck(finding) &&
			!isGuess(finding, assumed) && {label: title, link: anchor('check', id)}),
		text: words,
	};
}

function detailedItem(finding: Finding, result: Result, runs: readonly ScenarioRun[]): ListItem {
	const {alternative, acceptance, accepted} = finding;
	const item = findingItem(finding, result.assumed);
	const cost = shownScore(result) === null ? null : scoreCostText(finding, result);
	return {
		...item,
		text: cost === null ? item.text : `${item.text} (${cost})`,
		details: [
			remedyBlock(fixText(finding, result), fixLabel(finding, result)),
			{
				...aside(
					alternative &&
						withDrawback(withPurchase(alternative.remedy, alternative.toBuy), alternative),
				),
				label: 'Alternative',
			},
			aside(acceptance),
			{...aside(accepted?.because), label: 'Why'},
			logLinks(finding, result, runs),
		],
	};
}

/** A remedy that consists of next steps only refers to them. They list what to buy. */
function fixText(finding: Finding, {nextSteps}: Result): string | null {
	const {id, remedy, toBuy, drawback, repair, riskLeft} = finding;
	if (remedy === null) {
		return null;
	}
	const steps = nextSteps.filter(
		({kind, change = '', findings}) =>
			findings.includes(id) && (repair === undefined ? kind === 'advice' : repair.includes(change)),
	);
	if (steps.length === 0 || steps.length < (repair?.length ?? 0)) {
		return withDrawback(withPurchase(remedy, toBuy), {drawback});
	}
	const places = steps.map(step => `step ${nextSteps.indexOf(step) + 1} (${step.need})`);
	const rest = riskLeft === undefined ? '' : ` ${riskLeftText(riskLeft)}`;
	return `See ${joined(places)} above.${rest}`;
}

/** A remedy beneath its finding or check. Advice that was not tried brings its own label. */
export const remedyBlock = (remedy: string | null, label: string): Block =>
	remedy !== null && isUntried(remedy) ? text(shownRemedy(remedy)) : {...text(remedy), label};
