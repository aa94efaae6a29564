/** GitHub-flavoured Markdown for a pull request's comment or a job's summary: the first page, then the engineer's part. */
import {capital} from '../../core/text.ts';
import {pipelineOf} from '../../judge/scoring/pipeline.ts';
import {pipelineWords} from '../pipeline-words.ts';
import {dayAndMinute, scoreWords} from '../words.ts';
import {section} from '../document/blocks.ts';
import type {Document} from '../document/document.types.ts';
import {documentMarkdown} from '../document/markdown.ts';
import type {ReportFormat, ReportInput} from '../report.types.ts';
import {baselineSection} from '../screen/baseline.ts';
import {engineersSections} from '../sections/engineer.ts';
import {sheetBlocks} from '../sheet/sheet.ts';
import {triedText} from '../summary/verdict-scope.ts';
import {isTestReport, testDocument} from '../test/document.ts';
import {verdictWords} from '../summary/findings.ts';

export const markdown: ReportFormat = {
	id: 'markdown',
	fileName: 'report.md',
	title: 'For a pull request’s comment or a job’s summary',
	render: input => documentMarkdown(documentOf(input)),
};

/** A comparison with a baseline decides the job, so it follows the answer at once, and comes before it if the job fails. */
function documentOf(input: ReportInput): Document {
	const {result} = input;
	const complete = isTestReport(input) ? testDocument(input, false) : verdictDocument(input);
	const comparison = baselineSection(result);
	const [answer = null, ...rest] = complete.blocks;
	if (comparison === null) {
		return complete;
	}
	if (pipelineOf(result).rule !== 'baseline') {
		return {...complete, blocks: [comparison, section('This design', answer, ...rest)]};
	}
	if (pipelineOf(result).exitCode === 0 || isTestReport(input)) {
		return {...complete, blocks: [answer, comparison, section('This design', ...rest)]};
	}
	const title = `${pipelineWords(result) ?? ''}: ${result.design.title}`;
	return {...complete, title, blocks: [comparison, section('This design', answer, ...rest)]};
}

function verdictDocument(input: ReportInput): Document {
	const {result} = input;
	const {design, startedAt} = result;
	return {
		title: `${verdictWords(result)}: ${design.title}`,
		meta: `${capital(scoreWords(result))}; ${triedText(result)}; ${dayAndMinute(startedAt)}.`,
		blocks: [...sheetBlocks(input), section('For the engineer', ...engineersSections(input))],
	};
}
