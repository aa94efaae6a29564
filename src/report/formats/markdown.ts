/** GitHub-flavoured Markdown for a pull request's comment or a job's summary: the first page, the engineer's part, then the evidence folded. */
import {capital} from '../../core/text.ts';
import {pipelineOf} from '../../judge/scoring/pipeline.ts';
import {pipelineWords} from '../pipeline-words.ts';
import {dayAndMinute, scoreWords} from '../words.ts';
import {section} from '../document/blocks.ts';
import type {Document, Section} from '../document/document.types.ts';
import {documentMarkdown} from '../document/markdown.ts';
import type {ReportFormat, ReportInput} from '../report.types.ts';
import {baselineSection} from '../screen/baseline.ts';
import {
	answerSections,
	downtimeSection,
	hardwareSection,
	harmSections,
	limitSections,
	transfersSection,
} from '../sections/details.ts';
import {checksSection} from '../sections/checks.ts';
import {failuresSection} from '../sections/failures.ts';
import {findingsSection} from '../sections/findings.ts';
import {provenanceSection} from '../sections/provenance.ts';
import {probesSection, scenariosSection} from '../sections/scenarios.ts';
import {sheetBlocks} from '../sheet/sheet.ts';
import {triedText} from '../summary/standing.ts';
import {isTestReport, testDocument} from '../test/document.ts';
import {testSections} from '../test/sections.ts';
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
	const whole = isTestReport(input) ? testDocument(input, false) : verdictDocument(input);
	const comparison = baselineSection(result);
	const [answer = null, ...rest] = whole.blocks;
	if (comparison === null) {
		return whole;
	}
	if (pipelineOf(result).exitCode === 0 || isTestReport(input)) {
		return {...whole, blocks: [answer, comparison, section('This design', ...rest)]};
	}
	const title = `${pipelineWords(result) ?? ''}: ${result.design.title}`;
	return {...whole, title, blocks: [comparison, section('This design', answer, ...rest)]};
}

function verdictDocument(input: ReportInput): Document {
	const {result} = input;
	const {design, startedAt} = result;
	const evidence = [
		...harmSections(result),
		probesSection(input),
		scenariosSection(result),
		checksSection(result),
	].map((part): Section => ({...part, role: 'folded'}));
	return {
		title: `${verdictWords(result)}: ${design.title}`,
		meta: `${capital(scoreWords(result))}; ${triedText(result)}; ${dayAndMinute(startedAt)}.`,
		blocks: [
			...sheetBlocks(input),
			section(
				'For the engineer',
				findingsSection(result, input.runs),
				...testSections(result),
				...answerSections(result),
				failuresSection(result),
				downtimeSection(result),
				hardwareSection(input),
				transfersSection(result),
				...limitSections(input),
			),
			section('Evidence', ...evidence),
			provenanceSection(input),
		],
	};
}
