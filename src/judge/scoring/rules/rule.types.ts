/** A rule is a source of flaws. Nothing else adds to the findings of a result. */
import type {Check, CheckInput} from '../../checks/check.types.ts';
import type {Flaw} from '../findings/flaw.ts';
import type {Result} from '../result.types.ts';

/** What the rules know of a design and its runs. */
export type Facts = CheckInput &
	Pick<Result, 'checks' | 'consequences' | 'scenarios' | 'latency' | 'silentFailures' | 'users'>;

export type Rule = Pick<Check, 'category' | 'source' | 'gate'> & {
	/** The id of its findings, or how their ids begin. */
	readonly id: string;
	readonly titles: {readonly pass: string};
	/** Returns no flaw if the design passes. `earlier` has those of the rules before it. */
	readonly find: (facts: Facts, earlier: readonly Flaw[]) => readonly Flaw[];
};
