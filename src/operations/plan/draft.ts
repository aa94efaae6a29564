/** What every plan is built from. */
import type {Plan, Section} from './plan.types.ts';

export const planSection = (id: string, title: string, lines: readonly string[]): Section => ({
	id,
	title,
	lines,
});

export const withSection = (plan: Plan, section: Section): Plan => ({
	...plan,
	sections: [...plan.sections, section],
});

export type Answer = Pick<Plan, 'answer' | 'reason'>;

export const answerNo = (reason: string): Answer => ({answer: 'no', reason});

export const cannotTell = (reason: string): Answer => ({answer: 'cannot-tell', reason});

/** Turns words into a part of a scenario's name. */
export const slugOf = (words: string, lengthMax: number): string =>
	words
		.toLowerCase()
		.replaceAll(/[^a-z0-9]+/g, '-')
		.slice(0, lengthMax)
		.replaceAll(/^-|-$/g, '');

type PlanParts = Omit<Plan, 'schemaVersion' | 'evidence' | 'design'>;

/** Completes a plan that rests on the forecast alone. */
export const forecastOnly = ({file}: {readonly file: string}, parts: PlanParts): Plan => ({
	schemaVersion: 1,
	design: file,
	evidence: 'static',
	...parts,
});
