/** What a running cluster's state means for a planned change. Its steps know the parts that are down, and nothing finer. */
import type {Plan} from '../plan.types.ts';
import {assess} from '../stop/assess.ts';
import {lostSection, verdictOn} from '../stop/plan-stop.ts';
import type {Start} from './start.ts';

export function withStateRead(plan: Plan, start: Start): Plan {
	const {live} = start;
	if (live === null) {
		return plan;
	}
	const general = verdictOn(assess(start, []));
	const broken = live.links.find(({isConnected}) => !isConnected);
	const doubt =
		broken === undefined ? null : `corosync’s link ${broken.linkNumber} is down between some nodes`;
	const reason = plan.answer === 'yes' ? (general.reason ?? doubt) : null;
	return {
		...plan,
		...(reason !== null && {answer: general.answer === 'no' ? 'no' : 'cannot-tell', reason}),
		sections: [lostSection(start), ...plan.sections.filter(({id}) => id !== 'lost')],
	};
}
