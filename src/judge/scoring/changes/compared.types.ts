/** What each rule of a comparison takes and returns. */
import type {Network} from '../../../model/network/network.types.ts';
import type {Judgement} from '../judge.ts';
import type {Result} from '../result.types.ts';

export type Compared = Judgement & Partial<Result>;

export type WithNetwork = {readonly network: Network; readonly result: Compared};

/** The status is `unknown` if the change may be harmless, and `slight` if an answer is weaker without turning to no or unknown. */
export type Identified<Facts> = Facts & {
	readonly id: string;
	readonly status: 'fail' | 'unknown' | 'slight';
};
