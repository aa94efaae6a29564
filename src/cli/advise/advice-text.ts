/** Renders advice as text: the sets of repairs that make the design ready (`turning`) or remove a ready design's risks (`improving`), or why none do. */
import {counted, oneOrMany} from '../../core/text.ts';
import {CHECKS} from '../../judge/checks/index.ts';
import {titleAsClause} from '../../judge/scoring/findings/read.ts';
import {formatLinesToAccept} from '../../report/pipeline-words.ts';
import {scoreText, describeVerdict, VERDICT_TONES} from '../../report/words.ts';
import {aside, commands, list, section, table, text} from '../../report/document/blocks.ts';
import type {Blocks, Document, SectionBlock} from '../../report/document/document.types.ts';
import {describePurchase} from '../../report/summary/step-purchase.ts';
import {repairTradeOffTexts} from '../../report/summary/trade-off.ts';
import type {Advice, TriedSet} from '../../app/advise/advice.types.ts';
import {REQUIRED_FAILURES_CHECK} from '../../judge/scoring/rules/failure-table.ts';

const PATCH_LINES_MAX = 60;

export function adviceDocument(advice: Advice, chosen = 1, isForPullRequest?: boolean): Document {
	const {design, turning, improving, patch, command, applied} = advice;
	const suggestions = turning.length + improving.length;
	const hidden = patch.length - PATCH_LINES_MAX;
	const apply = `${command} --apply better.yaml${suggestions > 1 ? ` --choose ${Math.min(chosen, suggestions)}` : ''}`;
	const tone = turning.length > 0 ? 'pass' : VERDICT_TONES[advice.verdict];
	return {
		title: design.title,
		meta: `Currently: ${describeStatus(advice)}.`,
		blocks: [
			{kind: 'answer', tone, word: conclusionOf(advice)},
			section('As it is', answersTable(advice.answers)),
			nextStepText(advice),
			...(turning.length > 0 ? turning.map(suggestionSection) : otherOutcomeBlocks(advice)),
			section(`With suggestion ${chosen}`, answersTable(advice.answersAfter)),
			section('If you accept the latency', text(advice.latencyWayOut ?? null)),
			text(advice.limits.join(' ')),
			section(
				`Suggestion ${chosen} as a patch`,
				commands(patch.slice(0, PATCH_LINES_MAX)),
				aside(hidden > 0 ? `and ${hidden} more lines` : null),
			),
			text(applied === null ? null : `Suggestion ${chosen} is written to ${applied}.`),
			suggestions > 0 && applied === null
				? section('To apply it', commands([apply]))
				: section('To repeat this', commands([command])),
			acceptSection([...turning, ...improving][chosen - 1], isForPullRequest),
			risksSection(advice, suggestions === 0 || chosen > suggestions ? null : chosen),
		],
	};
}

const answersTable = (answers: Advice['answers'] = []) =>
	table(
		['', '', ''],
		answers.map(({tone, label, word, cause}) => ({tone, cells: [label, word, cause]})),
	);

const nextStepText = ({nextStep}: Advice) =>
	text(nextStep === undefined ? null : `The next step, as in \`prove\`: ${nextStep}`);

export const isAdviceReady = ({verdict}: Advice): boolean =>
	verdict === 'ready' || verdict === 'ready-with-risks';

const describeStatus = (judged: Advice | TriedSet): string =>
	describeVerdict(judged) +
	(judged.evidence === 'static'
		? ' by the forecast'
		: `, ${scoreText(judged.score)} of 100 in the simulator`);

function conclusionOf(advice: Advice): string {
	const {verdict, turning, improving} = advice;
	const [first] = turning;
	if (first !== undefined) {
		const needed = turning.slice(1).find(set => isPartOf(set, first)) ?? first;
		const more = needed === first ? '' : ' Suggestion 1 also has the recommended steps.';
		return `${counted(needed.changes.length, 'change')} ${oneOrMany(needed.changes, 'makes', 'make')} this design ready. To buy: ${purchasesOf(needed)}.${more}`;
	}
	if (!isAdviceReady(advice)) {
		return 'No known change makes the design ready.';
	}
	if (improving.length > 0) {
		return `The design is ready. ${oneOrMany(improving, 'This', 'Each of these')} removes or reduces a risk.`;
	}
	return verdict === 'ready'
		? 'The design is ready; the failures in the verdict need no change.'
		: 'The design is ready, with risks that are left for you to decide.';
}

const purchasesOf = (set: TriedSet): string =>
	set.toBuy.length === 0 ? 'nothing' : describePurchase(set);

function otherOutcomeBlocks(advice: Advice): Blocks {
	const {improving, nearest, unrepaired} = advice;
	if (isAdviceReady(advice)) {
		return improving.map(suggestionSection);
	}
	const left = unrepaired.map(({check, reason, why}) => ({
		label: check,
		text: reason,
		details: [text(why)],
	}));
	return nearest === null
		? [list(left)]
		: [setSection('This comes closest', nearest), section('Still open', list(left))];
}

const isPartOf = ({changes}: TriedSet, superset: TriedSet): boolean =>
	changes.every(({id}) => superset.changes.some(change => change.id === id));

function suggestionSection(
	set: TriedSet,
	index: number,
	[first = set]: readonly TriedSet[],
): SectionBlock {
	if (set.goesFurther === true) {
		return setSection(`Suggestion ${index + 1} (beyond the recommended steps)`, set);
	}
	const kind = isPartOf(set, first) ? 'only the needed steps' : 'an alternative';
	return setSection(index === 0 ? 'Suggestion 1' : `Suggestion ${index + 1} (${kind})`, set);
}

const acceptSection = (set: TriedSet | undefined, isWanted = false): SectionBlock =>
	section(
		'To accept its drawbacks in a pull request, add this to the design',
		commands(formatLinesToAccept(isWanted ? set?.regressions : [])),
	);

function risksSection({risksLeft}: Advice, chosen: number | null): SectionBlock {
	return section(
		chosen === null ? 'Left to decide' : `Left to decide after suggestion ${chosen}`,
		list(risksLeft.map(risk => ({text: risk.text, details: [text(risk.settlement)]}))),
	);
}

function setSection(name: string, set: TriedSet): SectionBlock {
	const {changes, mends, breaks, tradeOff, downtimeReason, stillLost, lostFailover, harm} = set;
	const drawback = [stillLost, lostFailover, harm].filter(Boolean).join(' ');
	return section(
		`${name}: ${describeStatus(set)}`,
		list(
			changes.map(({title, weakens}) => ({
				text: title,
				details: [{...text(weakens), label: 'Drawback'}],
			})),
		),
		...[
			`To buy: ${purchasesOf(set)}`,
			...repairTradeOffTexts(tradeOff),
			drawback === '' ? null : `Drawback: ${drawback}`,
			downtimeReason ?? null,
			mends.length === 0 ? null : `Fixes: ${flawsText(mends)}`,
			breaks.length === 0 ? null : `New findings: ${flawsText(breaks)}`,
		].map(text),
	);
}

/** Names checks by what is wrong where they fail. The title of `REQUIRED_FAILURES_CHECK` speaks of guests, which a design may lack or still lose. */
const flawsText = (ids: readonly string[]): string =>
	`${CHECKS.filter(({id}) => ids.includes(id))
		.map(({id, titles}) =>
			id === REQUIRED_FAILURES_CHECK
				? 'a failure costs more than is allowed'
				: titleAsClause({title: titles.fail}),
		)
		.join('; ')}.`;
