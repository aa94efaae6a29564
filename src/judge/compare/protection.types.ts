/** What a rule for a protection reads, and what it returns. */
import type {Cost} from '../checks/check.types.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import type {Network} from '../../model/network/network.types.ts';

export type Edit = {
	readonly before: Network;
	readonly after: Network;
	/** The guests that both designs have. Removing a guest together with its protection is no regression. */
	readonly guests: readonly {readonly old: Guest; readonly now: Guest}[];
	/** Returns a part's earlier name, or `undefined` if it is new. */
	readonly earlierName: (name: string) => string | undefined;
};

/** Nothing was lost if there are no costs. `merit` words the protection to follow the name of the design that has it. */
export type Loss = {readonly costs: readonly Cost[]; readonly text: string; readonly merit: string};
