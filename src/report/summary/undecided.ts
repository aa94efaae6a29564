/** Says why a ready design does not exit with 0, and which lines in the design would change that. */
import {uniq} from 'es-toolkit/array';
import {groupBy} from '../../core/group-by.ts';
import {joined, oneOrMany} from '../../core/text.ts';
import type {Finding} from '../../judge/scoring/findings/read.ts';
import {pipelineOf} from '../../judge/scoring/pipeline.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {listUndecidedAnswers} from '../../judge/scoring/undecided.ts';
import {REASON_PLACEHOLDER} from '../../model/design/reason.ts';
import {commands, text} from '../document/blocks.ts';
import type {Blocks} from '../document/document.types.ts';

/** Returns no blocks unless the answers on latency, quorum or split brain decide the exit code. */
export function undecidedBlocks(result: Result): Blocks {
	const {rule, exitCode} = pipelineOf(result);
	const decides = (rule === 'verdict' || rule === 'strict') && result.verdict.startsWith('ready');
	const answers = decides ? listUndecidedAnswers(result) : [];
	return answers.length === 0
		? []
		: offerToAccept(
				`Exit code ${exitCode}: ${describeDoubts(answers).join(' and ')}`,
				uniq(answers.flatMap(({findings}) => findings)),
			);
}

/** One clause for each mark, such as `latency and quorum are at risk`. */
export const describeDoubts = (
	answers: readonly {readonly question: string; readonly mark: string}[],
): readonly string[] =>
	[...groupBy(answers, ({mark}) => mark)].map(([mark, same]) => {
		const subjects = same.map(({question}) =>
			question === 'split-brain' || question === 'guests'
				? `the answer on ${question.replace('-', ' ')}`
				: question,
		);
		return `${joined(subjects)} ${oneOrMany(same, 'is', 'are')} ${mark === 'risk' ? 'at risk' : 'unknown'}`;
	});

/** Offers the lines that accept these findings. A way to accept that is no line to add is told in its own words. */
export function offerToAccept(title: string, findings: readonly Finding[]): Blocks {
	const lines = formatEntriesToAccept(findings);
	const others = findings.filter(({toAccept}) => toAccept === undefined);
	const part = others.length === 0 ? 'that' : 'part of that';
	return [
		text(lines.length === 0 ? `${title}.` : `${title}. To accept ${part}, ${ADD}`),
		lines.length === 0 ? null : commands(lines),
		...others.map(({acceptance}) => text(acceptance ?? null)),
	];
}

/** The same for one finding, as plain text. It is `null` if the finding cannot be accepted. */
export function describeHowToAcceptFinding(finding: Finding): string | null {
	const lines = formatEntriesToAccept([finding]);
	return lines.length === 0
		? (finding.acceptance ?? null)
		: [`To accept it, ${ADD}`, ...lines].join('\n');
}

const ADD = 'add under `requirements`:';

function formatEntriesToAccept(findings: readonly Finding[]): readonly string[] {
	const all = findings.flatMap(({toAccept}) => toAccept ?? []);
	const keys = uniq(all.flatMap(({accept = []}) => accept));
	const levels = uniq(
		all.flatMap(({survive = {}}) => Object.entries(survive).map(entry => entry.join(': '))),
	);
	const limits = uniq(all.flatMap(({lines = []}) => lines));
	const profiles = uniq(all.flatMap(({profile}) => profile ?? []));
	return [
		...profiles.map(profile => `profile: ${profile}`),
		...(limits.length === 0 ? [] : [`lines: ${JSON.stringify(limits)}`]),
		...(levels.length === 0 ? [] : [`survive: {${levels.join(', ')}}`]),
		...(keys.length === 0
			? []
			: ['accept:', ...keys.map(key => `  ${key}: ${REASON_PLACEHOLDER}`)]),
	];
}
