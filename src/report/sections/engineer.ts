/** The engineer's part of a report, in the order of the page and of Markdown. Each fact has one section. */
import {difference} from 'es-toolkit/array';
import {list, section, text} from '../document/blocks.ts';
import type {Blocks, SectionBlock} from '../document/document.types.ts';
import type {ReportInput} from '../report.types.ts';
import {dependenceText, mayRestOnGuess} from '../summary/assumed.ts';
import {listReportAssumptions, untestedOf} from '../summary/coverage.ts';
import {testSections} from '../test/sections.ts';
import {checksSection} from './checks.ts';
import {costsSection} from './failures.ts';
import {findingsSection} from './findings.ts';
import {harmSections} from './harm.ts';
import {latencySection} from './latency.ts';
import {provenanceSection} from './provenance.ts';
import {type ScenarioItems, scenariosSection} from './scenarios.ts';
import {stepBlocks} from './steps.ts';

/** What only a page can show. */
export type PageParts = {
	readonly timeline: SectionBlock | null;
	readonly scenarioItems: ScenarioItems;
	/** The sections that follow the scenarios. */
	readonly evidence: Blocks;
};

export function engineersSections(input: ReportInput, page?: PageParts): Blocks {
	const {result, runs} = input;
	const untested = untestedOf(input);
	// Page 1 has the guesses that the verdict rests on.
	const dependence = mayRestOnGuess(result) ? null : dependenceText(result, 'The verdict');
	return [
		{...section('Next steps', ...stepBlocks(result)), id: 'steps'},
		costsSection(result, runs),
		findingsSection(result, runs),
		{...section('Expectations', ...testSections(result)), id: 'expectations'},
		latencySection(input, {isPage: page !== undefined}),
		...harmSections(result),
		page?.timeline ?? null,
		scenariosSection(result, page?.scenarioItems),
		...(page?.evidence ?? []),
		checksSection(result),
		{
			...section('Assumed', text(dependence), list(listReportAssumptions(input))),
			id: 'assumptions',
		},
		{...section('Not tested', list(untested)), id: 'limits'},
		{
			...section(
				'Notes on this run',
				list([
					...difference(result.engine.notes, untested),
					...(result.engine.disagreements ?? []),
				]),
			),
			id: 'notes',
		},
		provenanceSection(input),
	];
}
