/** The question of a what-if, and its answer. */
import type {Evidence} from '../../engines/interface/engine.types.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import type {ProveOptions} from '../prove/prove.ts';

/** A fault as a scenario's step, such as `{fault: 'node-kill', target: 'node:pve1', for: '30s'}`. It begins together with the one before it. */
export type WhatIfFault = {
	readonly fault: string;
	/** Whether it begins only when the cluster has settled after the earlier faults. `after` or `at` states a time instead. */
	readonly whenSettled?: boolean;
	readonly [key: string]: unknown;
};

export type WhatIfOptions = Pick<
	ProveOptions,
	'file' | 'engine' | 'seed' | 'signal' | 'onProgress' | 'clock'
>;

/** A state, and the words that the screen has for it. */
type Stated<State> = {readonly state: State; readonly text: string};

export type WhatIfGuests = {
	readonly names: readonly string[];
	readonly outcome: 'runs-twice' | 'stopped' | 'unreachable' | 'restarted' | 'paused';
	/** The first cause, such as `local-disk`, if they do not come back by themselves. */
	readonly cause: string | null;
	/** When users had the last of them back in this run. */
	readonly backAtMs: number | null;
	/** How long users are without them, even with the HA manager's slowest failover. `null`: until somebody acts. */
	readonly outageMs: number | null;
	/** The outage may be longer, because it is a forecast or no model covers a part of it. */
	readonly isLowerBound?: true;
	readonly dataLostMs?: number | undefined;
	readonly dataLostUnbounded?: true | undefined;
	readonly evidence: Evidence;
};

/** Every `atMs` and `backAtMs` counts from the first fault. */
export type WhatIf = {
	readonly schemaVersion: 1;
	readonly design: Pick<Result['design'], 'name' | 'title' | 'file' | 'sha256' | 'settings'>;
	readonly evidence: Evidence;
	readonly seed: number;
	/** `text` says for how long each fault lasted, and what it hit. */
	readonly faults: readonly {
		readonly title: string;
		readonly text: string;
		readonly touchedNothing: boolean;
		readonly atMs: number;
	}[];
	/** `null` if the design has no corosync. */
	readonly quorum: Stated<'holds' | 'lost' | 'split' | 'awaits-fence' | 'unknown'> | null;
	readonly splitBrain: Stated<'none' | 'found' | 'unknown'> & {readonly atMs?: number};
	readonly resets: readonly {readonly node: string; readonly atMs: number}[];
	/** The guests that were touched, the gravest outcome first. Those with the same facts share an entry. */
	readonly guests: readonly WhatIfGuests[];
	/** The rest, or `null` if there is none. They are `unknown` if harm may have gone unseen. */
	readonly otherGuests: (Stated<'running' | 'unknown'> & {readonly count: number}) | null;
	/** `null` if the design has no shared storage. */
	readonly storage: Stated<'up' | 'paused' | 'down' | 'damaged' | 'unknown'> | null;
	/** `null` if the design has no floating address. */
	readonly addresses: Stated<'up' | 'paused' | 'down' | 'damaged' | 'unknown'> | null;
	/** What stops although the nodes run on, by the forecast. */
	readonly stops: readonly string[];
	readonly timeline: readonly {readonly atMs: number; readonly text: string}[];
	/** What the engine cannot see of these faults, and other reasons for doubt. */
	readonly limits: readonly string[];
	/** The faults as a chaos test, in the text of a scenario file. */
	readonly test: string;
};
