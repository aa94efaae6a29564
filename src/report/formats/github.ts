/** GitHub's workflow commands: each finding becomes an annotation at the line of the design, in the job that prints them. */
import type {Result} from '../../judge/scoring/result.types.ts';
import {testOutcomeOf} from '../../judge/scoring/tests/outcome.ts';
import {type Alert, alertsOf} from './_alerts.ts';
import {visibleText} from '../markup.ts';
import {pipelineWords} from '../pipeline-words.ts';
import {scoreWords} from '../words.ts';
import type {ReportFormat, ReportInput} from '../report.types.ts';
import {answersOf} from '../summary/answers.ts';
import {summariseTests} from '../test/words.ts';
import {verdictWords} from '../summary/findings.ts';

export const github: ReportFormat = {
	id: 'github',
	fileName: 'annotations.txt',
	title: 'Annotations for GitHub Actions, when a job prints them',
	render,
};

const COMMANDS: Readonly<Record<Alert['level'], string>> = {
	error: 'error',
	warning: 'warning',
	open: 'notice',
};

function render(input: ReportInput): string {
	// Code scanning keeps known flaws open, but a pull request's annotations are only about its change.
	const alerts = alertsOf(input).filter(({isKnown}) => isKnown !== true);
	const lines = alerts.map(({level, place, ...alert}) => {
		const remedy = alert.remedy === null ? '' : `\nRemedy: ${alert.remedy}`;
		const properties = {
			file: place.file,
			line: String(place.line),
			col: String(place.column),
			title: alert.title,
		};
		return command(COMMANDS[level], properties, `${alert.reason}${remedy}`);
	});
	const summary = `${statusText(input.result)}: ${input.result.design.title}`;
	const answers =
		testOutcomeOf(input.result) === null
			? answersOf(input.result).map(({question, text}) => `${question} ${text}`)
			: [summariseTests(input.result).summary];
	const notice = command('notice', {title: 'Ringproof'}, [summary, ...answers].join('\n'));
	return `${[...lines, notice].join('\n')}\n`;
}

function statusText(result: Result): string {
	return pipelineWords(result) ?? `${verdictWords(result)}, ${scoreWords(result)}`;
}

function command(
	name: string,
	properties: Readonly<Record<string, string>>,
	message: string,
): string {
	const list = Object.entries(properties).map(([key, value]) => `${key}=${propertyText(value)}`);
	return `::${name} ${list.join(',')}::${messageText(message)}`;
}

/** The runner takes each line as a command of its own and `%` as the begin of an escape (toolkit, command.ts). */
function messageText(text: string): string {
	return visibleText(text).replace(/%/g, '%25').replace(/\r/g, '%0D').replace(/\n/g, '%0A');
}

/** Colons and commas end a property. */
function propertyText(text: string): string {
	return messageText(text).replace(/:/g, '%3A').replace(/,/g, '%2C');
}
