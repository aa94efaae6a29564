/** The HTML report: one sheet for the buyer, the picture with the hardware, and then the engineer's pages. */
import {markup} from '../markup.ts';
import {aside, section, shownBlocks} from '../document/blocks.ts';
import {blocksMarkup, documentPage} from '../document/html.ts';
import {explorationDocument} from '../exploration/document.ts';
import {pageOf} from '../page/frame.ts';
import {anchor} from '../page/parts.ts';
import {pictureSection} from '../page/picture.ts';
import {replaySection, replaysOf} from '../page/replay.ts';
import {scenarioEntries, timelineSection} from '../page/scenarios.ts';
import {remarkSections} from '../screen/baseline.ts';
import {termsText} from '../sheet/answers.ts';
import {sheetOf} from '../sheet/sheet.ts';
import type {ReportFormat, ReportInput} from '../report.types.ts';
import {engineersSections, type PageParts} from '../sections/engineer.ts';
import {hardwareSection} from '../sections/hardware.ts';
import {logsSection} from '../sections/logs.ts';
import {rankedIds} from '../summary/scenarios.ts';
import {isTestReport, testDocument} from '../test/document.ts';
import {verdictWords} from '../summary/findings.ts';

export const html: ReportFormat = {
	id: 'html',
	fileName: 'report.html',
	title: 'For people: one page to decide on, and the evidence',
	render: input => (isTestReport(input) ? documentPage(testDocument(input, true)) : render(input)),
};

async function render(input: ReportInput): Promise<string> {
	const {result} = input;
	// Each section needs an id for the table of contents.
	const sections = shownBlocks(
		[...remarkSections(result), ...engineersSections(input, pagePartsOf(input))],
		true,
	).flatMap(block =>
		block.kind === 'section' ? {...block, id: block.id ?? anchor('part', block.title)} : [],
	);
	const closing = sections.findIndex(({id}) => id === 'limits');
	return pageOf({
		title: `${verdictWords(result)}: ${result.design.title}`,
		skipTo: ['verdict', 'Skip to the verdict'],
		contents: [
			['verdict', 'Verdict'],
			['plan', 'The design'],
			['hardware', 'Hardware'],
			...sections.map(({id, title}) => [id, title] as const),
		],
		main: markup`${sheetOf(input)}
<div class="design">${pictureSection(input)}
${blocksMarkup([aside(termsText(result)), hardwareSection(input)])}</div>
<div class="engineer"><p class="kicker">For the engineer</p>
${blocksMarkup(sections.slice(0, closing))}<div class="closing">${blocksMarkup(sections.slice(closing))}</div></div>`,
	});
}

function pagePartsOf(input: ReportInput): PageParts {
	const {result, network, runs, exploration} = input;
	const byId = new Map(runs.filter(run => run.events.length > 0).map(run => [run.id, run]));
	const ranked = rankedIds(result).flatMap(id => byId.get(id) ?? []);
	const explored = exploration === null ? [] : explorationDocument(exploration).blocks;
	return {
		timeline: timelineSection(input, ranked),
		scenarioItems: scenarioEntries(input, ranked),
		evidence: [
			replaySection(network, replaysOf(network, ranked), ranked.length),
			logsSection(runs),
			{...section('Exploration', ...explored), id: 'failures'},
		],
	};
}
