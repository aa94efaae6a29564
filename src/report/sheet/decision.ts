/** What the buyer should do: the heading, the changes to make first, what is left to choose, and what a signature approves. */
import type {Choice} from '../../judge/scoring/choices.ts';
import {uniq} from 'es-toolkit/array';
import {bug} from '../../core/errors.ts';
import {intersects} from '../../core/lists.ts';
import {findById} from '../../core/named-items.ts';
import {counted} from '../../core/text.ts';
import {joinSentences} from '../../judge/checks/_sentences.ts';
import {foundNoFlaw} from '../../judge/scoring/findings/read.ts';
import type {NextStep} from '../../judge/scoring/next-steps.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {section, text, list, aside} from '../document/blocks.ts';
import type {SectionBlock, ListItem} from '../document/document.types.ts';
import type {ReportInput} from '../report.types.ts';
import {choicesOf} from '../summary/choices.ts';
import {describeLatencyWayOut} from '../summary/latency-way-out.ts';
import {asClause, describeRisk, toSentences} from '../summary/risk-words.ts';
import {shownSteps, asksForRoundTrip, type ShownStep, assumptionText} from '../summary/steps.ts';
import {choiceList} from './choices.ts';
import {NOTHING_APPROVED} from './signature.ts';

type Ruling = 'buy' | 'ask' | 'wait';

/** A design is bought only if a run has shown it ready, as it is or after its needed steps, and no answer is open. */
function ruleOn(result: Result): Ruling {
	const {verdict, afterNeededSteps: after, nextSteps} = result;
	const isFlawed =
		verdict === 'not-ready' &&
		(after === undefined || (after.blocker !== null && !after.isUncertain));
	if (isFlawed) {
		return 'wait';
	}
	if (listQuestions(result).length > 0 || nextSteps.some(isNeededQuestion)) {
		return 'ask';
	}
	const isProven = after?.blocker === null && after.evidence === 'simulated';
	return (verdict.startsWith('ready') || isProven) && result.named !== true ? 'buy' : 'wait';
}

const isNeededQuestion = ({need, kind}: NextStep): boolean =>
	need === 'needed' && kind === 'question';

export const listQuestions = (result: Result): readonly Choice[] =>
	choicesOf(result).filter(({kind}) => kind === 'question');

const SMALL_NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six'];

/** Such as `one change` or `12 changes`. */
const countInWords = (count: number, noun: string): string =>
	counted(count, noun).replace(/^\d+/, digits => SMALL_NUMBERS[count] ?? digits);

const RULING_TONES = {buy: 'pass', ask: 'unknown', wait: 'fail'} as const;

export function decisionSection({result}: ReportInput): SectionBlock {
	const ruling = ruleOn(result);
	const {needed, outcome, limits} = shownSteps(result);
	const changes = needed.filter(({number}) => result.nextSteps[number - 1]?.kind !== 'question');
	const questions = listQuestionTexts(result);
	const title = {
		buy: changes.length === 0 ? 'Buy' : `Buy after ${countInWords(changes.length, 'change')}`,
		ask: `Answer ${countInWords(questions.length, 'question')} first`,
		wait: 'Do not buy yet',
	}[ruling];
	return {
		...section(
			title,
			text(foundNoFlaw(result) ? UNTESTED : null),
			list(questions.map(question => ({tone: 'unknown', text: question}))),
			{
				...list(changes.map(step => changeItem(step, result))),
				isNumbered: true,
				firstNumber: changes[0]?.number,
			},
			...[...outcome, describeLatencyWayOut(result, 'buyer')].map(text),
			choiceList(choicesOf(result), ruling === 'buy'),
			aside(limits.join(' ')),
		),
		id: 'reasons',
		tone: RULING_TONES[ruling],
	};
}

const UNTESTED = 'Have the failures tested first. So far they are only forecast.';

/** An open question is answered with a command or an edit of the design's file, and those are for the engineer. */
function listQuestionTexts(result: Result): readonly string[] {
	const open = listQuestions(result);
	const asked = open.flatMap(({findings}) => findings);
	const steps = result.nextSteps.filter(
		step =>
			isNeededQuestion(step) || (step.kind === 'question' && intersects(step.findings, asked)),
	);
	const withoutStep = open.filter(
		({findings}) => !steps.some(step => intersects(step.findings, findings)),
	);
	return uniq([
		...steps.map(step => askBuyer(step)),
		...withoutStep.map(({texts}) => toSentences(texts)),
	]);
}

/** What to do about slow round trips is for the buyer too, and so is the setting that makes an unknown timeout harmless. */
function askBuyer(step: NextStep): string {
	const wayOut =
		step.reasonOf?.startsWith('time:') === true ? step.text : (step.request?.wayOut ?? []);
	return joinSentences(asksForRoundTrip(step) ? FIND_OUT : step.why, ...[wayOut].flat());
}

const FIND_OUT =
	'How long is the round trip between the nodes? The engineer’s pages say how to find out.';

function changeItem({number, purchase}: ShownStep, result: Result): ListItem {
	const step = result.nextSteps[number - 1] ?? bug('A shown step is a stored one.');
	const reason = findById(result.findings, step.reasonOf);
	const harm =
		reason === undefined || step.kind === 'advice'
			? asClause(step.why)
			: describeRisk(reason, result);
	const earlier = result.nextSteps
		.slice(0, number - 1)
		.findIndex(({why, kind}) => kind !== 'question' && why === step.why);
	const summary = (step.summary ?? step.text).replace(/\.?$/, '.');
	return {
		opening: step.summary === undefined ? undefined : summary,
		text: `${summary} ${earlier === -1 ? `Without it, ${harm}.` : `It completes change ${earlier + 1}.`}`,
		details: [
			aside(joinSentences(purchase ?? (step.isFree ? 'Free.' : null), assumptionText(step))),
			{
				...text(step.briefDrawback === undefined ? step.drawback : step.briefDrawback),
				label: 'Drawback',
			},
		],
	};
}

/** Says what a signature approves, which is nothing unless the heading says to buy. */
export function describeSigning(result: Result): string {
	if (ruleOn(result) !== 'buy') {
		return NOTHING_APPROVED;
	}
	const {length: count} = result.nextSteps.filter(({need}) => need === 'needed');
	const changes = ['', 'change 1', 'changes 1 and 2'][count] ?? `changes 1 to ${count}`;
	const ticks = choicesOf(result).length > 0 ? 'the choices ticked above' : '';
	const approved = ['the hardware list that follows', changes, ticks].filter(Boolean);
	return `Signing approves ${new Intl.ListFormat('en').format(approved)}.`;
}
