/** Adds a condition to a plan's "yes" when something that it depends on could not be read. */
import type {Plan} from '../plan.types.ts';
import {planSection} from '../draft.ts';

type Condition = {
	/** The clause that follows "Yes, but only if ". */
	readonly onlyIf: string;
	/** The text that is appended to the plan's reason. */
	readonly reason?: string;
	/** An explanation in complete sentences, which says how to check the condition. */
	readonly why?: string;
};

const SECTION_ID = 'not-known';

/** Any other answer than a yes is left as it is. */
export function withCondition(plan: Plan, {onlyIf, reason, why}: Condition): Plan {
	if (plan.answer !== 'yes') {
		return plan;
	}
	const earlier = plan.sections.find(({id}) => id === SECTION_ID);
	const others = plan.sections.filter(section => section !== earlier);
	return {
		...plan,
		onlyIf: plan.onlyIf === undefined ? onlyIf : `${plan.onlyIf}, and ${onlyIf}`,
		reason: reason === undefined ? plan.reason : `${plan.reason}; ${reason}`,
		sections:
			why === undefined
				? plan.sections
				: [planSection(SECTION_ID, 'Not known', [...(earlier?.lines ?? []), why]), ...others],
	};
}

/** Removes the condition if a later finding has changed the answer, because only a "yes" has one. */
export function withoutStaleCondition(plan: Plan): Plan {
	const {onlyIf: _, ...rest} = plan;
	return plan.answer === 'yes' ? plan : rest;
}
