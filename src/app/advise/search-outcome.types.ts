/** The outcome of the search for repairs. */
import type {Finding} from '../../judge/scoring/findings/schema.ts';
import type {RepairPlan} from './plan/plan-repairs.ts';
import type {RepairSearch, Variant} from './search/search.ts';

export type SearchOutcome = {
	readonly search: RepairSearch;
	/** For each finding that was searched: the repaired design, or `undefined` if no repair works. */
	readonly repairs: ReadonlyMap<Finding, Variant | undefined>;
	readonly plan: RepairPlan;
};
