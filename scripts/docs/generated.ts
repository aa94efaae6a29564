/** Files in the repository that are made of the code. `npm run generate` writes them; a test holds them fresh. */
import {assumptionsPage} from './assumptions-page.ts';
import {checksPage} from './checks-page.ts';
import {SECURITY_PAGE, securityPage} from './container-rights.ts';
import {designReference} from './design-reference.ts';
import {formsPage} from './forms-page.ts';
import {galleryPage} from './gallery-page.ts';
import {licencesPage} from './licences-page.ts';
import {limitsPage} from './limits-page.ts';
import {REPORT_SAMPLES} from './report-samples.ts';
import {scenarioReference} from './scenario-reference.ts';
import {jsonSchemaOf} from '../../src/app/schema/schema.ts';

export type GeneratedFile = {
	/** From the repository's root. */
	readonly path: string;
	readonly render: () => string | Promise<string>;
};

export const GENERATED: readonly GeneratedFile[] = [
	{path: 'topology/design.schema.json', render: () => jsonSchemaOf('design')},
	{path: 'scenarios/scenario.schema.json', render: () => jsonSchemaOf('scenario')},
	{path: 'reports/result.schema.json', render: () => jsonSchemaOf('result')},
	{path: 'reports/forms.txt', render: formsPage},
	{path: 'docs/licences.md', render: licencesPage},
	{path: 'docs/reference/input-limits.md', render: limitsPage},
	{path: 'docs/reference/assumptions.md', render: assumptionsPage},
	{path: 'docs/reference/checks.md', render: checksPage},
	{path: SECURITY_PAGE, render: securityPage},
	{path: 'docs/reference/gallery.md', render: galleryPage},
	{path: 'docs/reference/design-reference.md', render: designReference},
	{path: 'docs/reference/scenario-reference.md', render: scenarioReference},
	...REPORT_SAMPLES,
];
