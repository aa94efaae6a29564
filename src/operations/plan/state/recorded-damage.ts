/** Holds a plan against the defects that an import recorded in the design. Confirming such an entry says that it is true, and fixes nothing. */
import {counted} from '../../../core/text.ts';
import {cannotTell, planSection} from '../draft.ts';
import type {Plan} from '../plan.types.ts';
import {withCondition} from './condition.ts';
import type {PlanStart} from './start.ts';

/** The forecast takes the damaged parts for healthy, so only the cluster's present state can give a yes. That state does not show every defect. */
export function withRecordedDamage(plan: Plan, {design, live}: PlanStart): Plan {
	const defects = design.unconfirmed.flatMap(({kind, text}) => (kind === 'conflict' ? text : []));
	if (plan.answer !== 'yes' || defects.length === 0) return plan;
	const count = counted(defects.length, 'defect');
	if (live !== null) {
		return withCondition(plan, {
			onlyIf: 'the defects that the design records do not affect this work',
			why: `The design records ${count} under \`unconfirmed\`: ${defects.join(' ')}`,
		});
	}
	const remedy =
		'Read the present state with `--report` or `--ssh`. Once a defect is fixed, delete its entry under `unconfirmed`.';
	return {
		...plan,
		...cannotTell(`the design records ${count}, and the cluster’s state was not read`),
		sections: [
			planSection('unknown', 'Not known', [...defects, remedy]),
			...plan.sections.filter(({id}) => id !== 'unknown'),
		],
	};
}
