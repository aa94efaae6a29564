/** The formats of a plan, besides the terminal's. */
import {stableJson} from '../../../core/stable-json.ts';
import type {Plan} from '../plan.types.ts';
import {formatPlanScenario} from './scenario.ts';
import {documentMarkdown} from '../../../report/document/markdown.ts';
import {planDocument} from './document.ts';
import {documentPage} from '../../../report/document/html.ts';

const RENDERERS = {
	json: (plan: Plan) => `${stableJson(plan, 2)}\n`,
	markdown: (plan: Plan) => documentMarkdown(planDocument(plan)),
	html: (plan: Plan) => documentPage(planDocument(plan)),
	scenario: formatPlanScenario,
};

export type PlanFormat = keyof typeof RENDERERS;

export const renderPlan = async (plan: Plan, format: PlanFormat): Promise<string> =>
	RENDERERS[format](plan);
