/** docs/reference/checks.md: every check and rule with its id, as reports, JUnit and `advise` name it. */
import {groupBy} from '../../src/core/group-by.ts';
import {categoryTitle} from '../../src/report/words.ts';
import {section} from './reference-page.ts';
import {CEILINGS} from '../../src/judge/scoring/ceilings.ts';
import {listRules} from '../../src/judge/scoring/rules/index.ts';

const INTRODUCTION = `# Checks

A mandatory check that fails makes a design not ready. Any other check that fails is a risk to decide. Some checks depend on the figure: they block far beyond their
limit, and are only a risk close to it. \`gate\` in \`result.json\` says how a check counted in that run.

A rule that is not in \`checks\` of a result shows only as a finding, whose id begins with the rule's.

This page is generated from \`src/judge\` by \`npm run generate\`.
`;

export function checksPage(): string {
	const sections = [...groupBy(listRules(), check => check.category)].map(([category, checks]) =>
		section(
			categoryTitle(category),
			['id', 'passes when', 'mandatory', 'source'],
			checks.map(({id, titles, gate, source}) => [
				`\`${id}\``,
				titles.pass,
				gate ? 'yes' : 'no',
				source,
			]),
		),
	);
	const ceilings = section(
		'The ceilings of the score',
		['the first that applies', 'highest score', 'lowest'],
		CEILINGS.map(({when, ceiling, floor}) => [when, String(ceiling), String(floor)]),
	);
	return [INTRODUCTION, ...sections, ceilings].join('\n');
}
