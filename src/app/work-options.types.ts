import type {StartWorkers} from '../judge/explore/run/jobs.types.ts';
import type {OnProgress} from './progress.types.ts';

/** The options that `prove`, `explore` and `advise` have in common. */
export type WorkOptions = {
	/** The design's file name, for messages and reports. */
	readonly file?: string;
	/** The workers that simulate, such as `allCores` of `ringproof/node`; the result is the same. Default: this thread alone. */
	readonly workers?: StartWorkers;
	readonly onProgress?: OnProgress;
};
