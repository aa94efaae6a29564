/** GitHub-flavoured Markdown for a pull request's comment or a job's summary: the first page, then the engineer's part. */
import {EXIT} from '../../core/errors.ts';
import {capital} from '../../core/text.ts';
import {pipelineOf} from '../../judge/scoring/pipeline.ts';
import {pullRequestDocument} from './_pull-request.ts';
import {dayAndMinute, scoreWords} from '../words.ts';
import {aside, section} from '../document/blocks.ts';
import type {Document} from '../document/document.types.ts';
import {documentMarkdown} from '../document/markdown.ts';
import type {ReportFormat, ReportInput} from '../report.types.ts';
import {remarkSections} from '../screen/baseline.ts';
import {engineersSections} from '../sections/engineer.ts';
import {hardwareSection} from '../sections/hardware.ts';
import {termsText} from '../sheet/answers.ts';
import {sheetBlocks} from '../sheet/sheet.ts';
import {undecidedBlocks} from '../summary/undecided.ts';
import {triedText} from '../summary/verdict-scope.ts';
import {isTestReport, testDocument} from '../test/document.ts';
import {verdictWords} from '../summary/findings.ts';

export const markdown: ReportFormat = {
	id: 'markdown',
	fileName: 'report.md',
	title: 'For a pull request’s comment or a job’s summary',
	render: input => documentMarkdown(documentOf(input)),
};

function documentOf(input: ReportInput): Document {
	const {result} = input;
	const whole = isTestReport(input) ? testDocument(input, false) : verdictDocument(input);
	if (pipelineOf(result).rule === 'baseline') {
		return pullRequestDocument(result, whole);
	}
	const [answer = null, ...rest] = whole.blocks;
	return {...whole, blocks: [answer, ...remarkSections(result), ...rest]};
}

function verdictDocument(input: ReportInput): Document {
	const {result} = input;
	const {design, startedAt} = result;
	const undecided = undecidedBlocks(result);
	const isOnlyStrict =
		pipelineOf(result).exitCode === EXIT.readyWithRisks && undecided.length === 0;
	const strict = isOnlyStrict ? ', which --strict does not allow' : '';
	return {
		title: `${verdictWords(result)}${strict}: ${design.title}`,
		meta: `${capital(scoreWords(result))}; ${triedText(result)}; ${dayAndMinute(startedAt)}.`,
		blocks: [
			...sheetBlocks(input),
			...undecided,
			aside(termsText(result)),
			hardwareSection(input),
			section('For the engineer', ...engineersSections(input)),
		],
	};
}
