/** The document that `explain` prints: what was lost, the first cause, and the chain of events between them. */
import {formatDurationMs} from '../../core/units.ts';
import {formatNameList} from '../../engines/readings/words.ts';
import type {
	ExplainedOutage,
	Explanation,
	Period,
	Quote,
	ChainStep,
} from '../../operations/explain/explanation.types.ts';
import {fetchAdvice} from '../../operations/explain/wording/open-questions.ts';
import {commands, facts, list, section, text} from '../document/blocks.ts';
import type {Block, Blocks, Document} from '../document/document.types.ts';
import {documentText} from '../document/terminal.ts';
import type {ScreenOptions} from '../screen/lines.ts';
import {dayTimeText, onDay, periodText, timeNotes, formatLogTime} from './when.ts';
import {firstTitle, noLossText, runnersUpTitle, unreadParts} from './words.ts';

type Logs = Explanation['logs'];

type ExplanationOptions = {
	/** The commands to run next. */
	readonly next: readonly string[];
	/** Whether to include every log line and longer lists, for which a page has room. */
	readonly isComplete?: boolean;
};

const SUSPECTS_MAX = 3;

export const explanationText = (
	explanation: Explanation,
	options: ExplanationOptions & ScreenOptions,
): string => documentText(explanationDocument(explanation, options), options);

export function explanationDocument(
	explanation: Explanation,
	{next, isComplete = false}: ExplanationOptions,
): Document {
	const {logs, outage, unrest, otherOutages, planned, cause} = explanation;
	const incident = outage ?? unrest;
	const periods = (title: string, all: readonly Period[]): Block =>
		section(
			title,
			list(
				all.map(period => `${dayTimeText(logs, period.fromMs)} ${period.text}`),
				isComplete ? 20 : 3,
			),
		);
	return {
		title:
			`What happened${onDay(logs, incident?.fromMs ?? logs.fromMs)}, ` +
			`by the logs of ${logs.members.filter(({hasLog}) => hasLog).length} of ${logs.members.length} nodes`,
		blocks: [
			outage === null ? text(noLossText(explanation)) : null,
			...(incident === null
				? []
				: [
						lossSection(incident, explanation),
						...storySections(incident, explanation, isComplete),
					]),
			warningSection(explanation),
			section(
				'Not understood, so not cleared',
				...unreadParts(explanation).flatMap(part => [text(part.text), quoted(part.quote)]),
			),
			openSection(explanation),
			...(cause === null ? [] : causeSections(cause)),
			section('Next', commands(next)),
			periods('Other outages in these logs, the worst first', otherOutages),
			periods('Planned, and no outage', planned.filter(isSure)),
			periods(
				'Stopped on purpose; a failed start would not show in these logs',
				planned.filter(entry => !isSure(entry)),
			),
			section('Clocks', list([...clockLines(logs), ...timeNotes(logs)])),
		],
	};
}

const isSure = ({certainty}: Explanation['planned'][number]): boolean => certainty === 'sure';

/** Says what was lost and when. This section comes before any cause. */
function lossSection(story: ExplainedOutage, {outage, logs}: Explanation): Block | null {
	const lines = story.lost.filter(line => outage !== null || line !== story.first?.text);
	return lines.length === 0
		? null
		: section(outage === null ? 'Trouble' : 'Lost', text(periodText(logs, story)), list(lines));
}

function storySections(
	outage: ExplainedOutage,
	explanation: Explanation,
	isComplete: boolean,
): Blocks {
	const {logs} = explanation;
	const {first, chain, nextTime, besides, runnersUp} = outage;
	const steps = (all: readonly ChainStep[], hasQuotes = true): Blocks =>
		all.flatMap(step => [timedFact(logs, step), hasQuotes ? quoted(step.quote) : null]);
	return [
		first && section(firstTitle(explanation, first), ...steps([first]), text(first.where)),
		section(
			explanation.outage === null ? 'What followed' : 'How it led to the outage',
			...steps(chain, isComplete),
		),
		section('For next time', list(nextTime)),
		section(runnersUpTitle(first), ...steps(runnersUp)),
		section('Also at that time, possibly unrelated', ...steps(besides)),
	];
}

const warningSection = ({warnings, logs}: Explanation): Block =>
	section(
		'Warnings, with no effect that these lines show',
		...warnings.flatMap(warning => [
			timedFact(logs, warning),
			quoted(warning.quote),
			text(warning.remedy),
		]),
	);

const timedFact = (logs: Logs, step: ChainStep): Block =>
	facts([{label: formatLogTime(logs, step.atMs), text: step.text}]);

export const quoted = (quote: Quote | null): Block | null =>
	quote && {kind: 'quote', text: quote.text.trim(), source: `${quote.file}:${quote.line}`};

function openSection({open, fetch}: Explanation): Block {
	const title = 'What these logs leave open';
	return fetch === undefined
		? section(title, list(open))
		: section(
				title,
				list([...open.slice(0, -1), `${fetchAdvice(fetch)}:`]),
				commands([fetch.command], fetch.on),
			);
}

function causeSections(cause: NonNullable<Explanation['cause']>): Blocks {
	const {suspects, triedCount, settings, preventedBy} = cause;
	const likely = suspects.slice(0, SUSPECTS_MAX).map(({titles, likeness, decider}, index) => ({
		text: `${formatNameList(titles, 'or')}: ${Math.round(100 * likeness)} % of the lines fit`,
		details: [text(index === 0 ? decider : null)],
	}));
	return [
		section(
			'By the design',
			list(settings),
			suspects.length > 0
				? {...list(likely), isNumbered: true}
				: text(
						`None of ${triedCount} failures that were simulated, alone or in pairs, leaves lines like these. ` +
							'The cause lies outside of the design, or the design is not what runs.',
					),
		),
		section(
			'What keeps quorum when the first of these is simulated',
			list(preventedBy.map(({title, costs}) => `${title} ${costs}`)),
		),
	];
}

const clockLines = ({members}: Logs): readonly string[] =>
	members
		.filter(({clockAheadMs}) => clockAheadMs !== 0)
		.map(
			({name, clockAheadMs}) =>
				`${name}’s clock was ${formatDurationMs(Math.abs(clockAheadMs))} ${clockAheadMs > 0 ? 'ahead' : 'behind'}; ` +
				'times here are corrected by the memberships that all log.',
		);
