/** docs/reference/checks.md: every check with its id, as reports, JUnit and `advise` name it. */
import {CHECKS} from '../../src/judge/checks/index.ts';
import {groupBy} from '../../src/core/group-by.ts';
import {categoryTitle} from '../../src/report/words.ts';
import {section} from './reference-page.ts';

const INTRODUCTION = `# Checks

A mandatory check that fails makes a design not ready. Any other check that fails is a risk to decide. Some checks depend on the figure: they block far beyond their
limit, and are only a risk close to it. \`gate\` in \`result.json\` says how a check counted in that run.

This page is generated from \`src/judge/checks\` by \`npm run generate\`.
`;

export function checksPage(): string {
	const sections = [...groupBy(CHECKS, check => check.category)].map(([category, checks]) =>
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
	return [INTRODUCTION, ...sections].join('\n');
}
