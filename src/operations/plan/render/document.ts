/** Renders a plan as a document. Rollback commands are kept apart from the steps, so that nobody pastes them by mistake. */
import {difference} from 'es-toolkit/array';
import {aside, commands, list, section, text} from '../../../report/document/blocks.ts';
import type {Block, Blocks, Document} from '../../../report/document/document.types.ts';
import type {Commands, PlanStep, WayBack} from '../../procedures/step.types.ts';
import type {Plan, Section} from '../plan.types.ts';
import {formatPlanAnswer, EXPERIMENTAL, roundedDuration} from './words.ts';
import {formatNameRanges} from '../../procedures/blocks.ts';
import {planSection} from '../draft.ts';

const TONES = {yes: 'pass', no: 'fail', 'cannot-tell': 'unknown'} as const;

/** The heading of the steps for each answer. After a "no", it must not read as a recommendation. */
const STEPS_TITLES = {
	yes: 'Steps',
	no: 'Steps, if you accept that cost',
	'cannot-tell': 'Steps, once that is clear',
};

const HOW =
	'Paste one block at a time, as root on the server that it names. To turn back, undo the steps that you have done, the last one first.';

export function planDocument(plan: Plan): Document {
	const {title, answer, reason, steps, assumptions} = plan;
	const tone = plan.onlyIf === undefined ? TONES[answer] : 'unknown';
	const sections = [...plan.sections, planSection('assumed', 'Assumed', assumptions)];
	const later = sections.filter(candidate => isBackground(plan, candidate));
	return {
		title,
		kicker: 'Plan',
		meta: `${evidenceLine(plan)} ${EXPERIMENTAL}`,
		blocks: [
			{kind: 'answer', tone, word: formatPlanAnswer(plan), text: `${reason}.`},
			...difference(sections, later).map(sectionOf),
			{
				...section(
					STEPS_TITLES[answer],
					steps.length === 0 ? null : aside(HOW),
					...steps.map(stepOf),
				),
				id: 'steps',
			},
			{...section('Ways back, only where a check has failed', ...waysBack(steps)), id: 'ways-back'},
			...later.map(sectionOf),
		],
	};
}

/** Whether a section is only background, which the reader of a long plan needs less than the first step. */
const isBackground = ({answer, sections}: Plan, {id}: Section): boolean =>
	id === 'assumed' ||
	(id === 'simulation' && answer === 'yes') ||
	(id === 'one-more-failure' && sections.some(candidate => candidate.id === 'order'));

function evidenceLine({evidence, design, plannedAt, readAt}: Plan): string {
	const when =
		plannedAt === undefined
			? ''
			: ` on ${plannedAt.slice(0, 10)} at ${plannedAt.slice(11, 16)} UTC`;
	const state = readAt === undefined ? '' : `, from the state of ${readAt}`;
	return `${evidence === 'static' ? 'Forecast' : 'Simulated'} for ${design}${when}${state}. Nothing was changed on any cluster.`;
}

const sectionOf = ({id, title, lines}: Section): Block => ({...section(title, list(lines)), id});

function stepOf(step: PlanStep, index: number): Block {
	const {title, cost, check, ifFails, wayBack, durationMs} = step;
	const blocks: Blocks = [
		text(step.text),
		cost && {...text(cost.text), label: 'Cost'},
		...step.commands.map(boxOf),
		{...text(check.text), label: 'Check'},
		...check.commands.map(boxOf),
		{...aside(ifFails), label: 'If not'},
		wayBack && {...aside(wayBackText(wayBack)), label: 'Way back'},
	];
	return {
		...section(`${index + 1}. ${title}`, ...blocks),
		role: 'step',
		aside: durationMs === null || durationMs === 0 ? null : `about ${roundedDuration(durationMs)}`,
	};
}

const isSetApart = (wayBack: WayBack | null): wayBack is WayBack =>
	wayBack !== null && wayBack.step === undefined && wayBack.commands.length > 0;

const wayBackText = (wayBack: WayBack): string =>
	wayBack.step === undefined
		? `${wayBack.text}${wayBack.commands.length > 0 ? ' The commands are under “Ways back”.' : ''}`
		: `Step ${wayBack.step} undoes this.`;

const waysBack = (steps: readonly PlanStep[]): Blocks =>
	steps.map(({title, wayBack}, index) =>
		isSetApart(wayBack)
			? {
					...section(
						`Undo step ${index + 1}: ${title}`,
						text(wayBack.text),
						...wayBack.commands.map(boxOf),
					),
					role: 'way-back',
				}
			: null,
	);

const boxOf = ({on, purpose, lines, expected}: Commands): Block => ({
	...commands(
		lines,
		`${on.length > 1 ? 'each of ' : ''}${formatNameRanges(on)}${purpose === undefined ? '' : `, ${purpose}`}`,
	),
	expected,
});
