/** The question of a what-if, and its answer. */
import type {Result} from '../../judge/scoring/result.types.ts';
import type {ProveOptions} from '../prove/prove.ts';
import type {WhatIfRuns} from '../../report/what-if.types.ts';

/** A fault as a scenario's step, such as `{fault: 'node-kill', target: 'node:pve1', for: '30s'}`. It begins together with the one before it. */
export type WhatIfFault = {
	readonly fault: string;
	/** Whether it begins only when the cluster has settled after the earlier faults. `after` or `at` states a time instead. */
	readonly whenSettled?: boolean;
	readonly [key: string]: unknown;
};

/** Without `seeds`, the simulator tries two to five, by the size of the design, and enough for every NIC of a bond. */
export type WhatIfOptions = Pick<
	ProveOptions,
	'file' | 'engine' | 'seed' | 'seeds' | 'signal' | 'onProgress' | 'clock'
>;

/** Every time counts from the first fault. */
export type WhatIf = WhatIfRuns & {
	readonly schemaVersion: 2;
	readonly design: Pick<Result['design'], 'name' | 'title' | 'file' | 'sha256' | 'settings'>;
	readonly seed: number;
	readonly timeline: readonly {readonly atMs: number; readonly text: string}[];
	/** The faults as a chaos test, in the text of a scenario file. */
	readonly test: string;
};
