/** Two results side by side, as `compare --json` prints them. */
import type {Status} from '../../judge/checks/check.types.ts';
import type {LatencyAnswer} from '../../judge/scoring/answers/schema.ts';
import type {Finding} from '../../judge/scoring/findings/read.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import type {ReportInput} from '../report.types.ts';
import type {Total} from '../summary/order.ts';
import type {TradeOff} from '../summary/trade-off.ts';
import type {Consequence} from '../../outcome/outcome.types.ts';
import type {DesignChange} from '../../judge/compare/changes.ts';

export type Side<Value> = readonly [first: Value, second: Value];

export type CheckComparison = {
	readonly id: string;
	readonly title: string;
	readonly gate: boolean;
	/** The check's status on each side, or `null` where the result lacks the check. */
	readonly status: Side<Status | null>;
	readonly reason: Side<string | null>;
	readonly change: 'same' | 'better' | 'worse' | 'other';
};

export type Comparison = {
	readonly schemaVersion: 1;
	readonly designs: Side<string>;
	readonly titles: Side<string>;
	readonly verdict: Side<Result['verdict']>;
	/** Whether a design's only flaw is that it has not been run. */
	readonly isUntested: Side<boolean>;
	readonly score: Side<number>;
	/** The number of guests, or `null` for a migrated result that lacks it. */
	readonly guests: Side<number | null>;
	/** Whether the design says how users reach its guests. */
	readonly knowsUsers: Side<boolean>;
	/** The findings that block or need a decision in only one of the designs. */
	readonly findings: Side<readonly Finding[]>;
	readonly evidence: Side<Result['engine']['evidence']>;
	readonly seed: Side<number>;
	readonly categories: readonly {
		readonly category: string;
		readonly score: Side<number | null>;
	}[];
	/** The latency of each design, or `null` if it has no round trips. */
	readonly latency: Side<LatencyStanding | null>;
	/** Round trips, how long the large transfers take at least, and how much data a failover loses. */
	readonly figures: readonly FigureComparison[];
	/** The failures whose effects differ between the designs, the worst first. */
	readonly failures: readonly FailureComparison[];
	readonly checks: readonly CheckComparison[];
	/** The difference in hardware, price and downtime. Left out where a result does not list its hardware. */
	readonly tradeOff?: TradeOff;
	/** What each design costs. It is left out together with `tradeOff`. */
	readonly totals?: Side<Total>;
	/** What every other format opens with. Only the command stores it, because its words need the designs. */
	readonly conclusion?: Conclusion;
};

export type Conclusion = {
	/** The recommended design. It is `null` if the two are equal, or a question has to be answered first. */
	readonly better: 0 | 1 | null;
	/** One sentence, without its full stop. */
	readonly headline: string;
	readonly reasons: string;
};

type LatencyStanding = {
	/** Whether round trips stay below 2 ms, whatever limit the design has. */
	readonly belowTarget: LatencyAnswer['belowTarget'];
	/** Whether the figures take guessed queues or lines at their typical size. */
	readonly isTypical: boolean;
	/** The latency limit that the design's verdict uses. */
	readonly limitMs: number | null;
};

export type FigureComparison = {
	readonly kind: 'round-trip' | 'transfer' | 'data-lost' | 'pause';
	readonly title: string;
	/** The figure as a sentence names it, such as `the time for a full backup`. */
	readonly subject: string;
	/** The figure of each design, or `null` if it has none. */
	readonly ms: Side<number | null>;
	/** What limits a transfer, such as `cable node1-ceph1`; `null` for round trips. */
	readonly limitedBy: Side<string | null>;
};

export type FailureComparison = {
	readonly id: string;
	readonly title: string;
	/** The consequence in each design, or `null` if it has no such part. */
	readonly consequence: Side<Consequence | null>;
	/** Whether the failure costs more than the requirements allow. */
	readonly violated: Side<boolean>;
	/** How the failure is worse on each side than on the other, or `null` if it is not. */
	readonly worse: Side<string | null>;
	/** Whether a side cannot determine a cost that the other side shows, so that its smaller cost is no gain. */
	readonly unknown: Side<boolean>;
};

/** Two designs with all that differs from the first to the second. */
export type ComparedPair = {
	readonly pair: Side<ReportInput>;
	/** The same designs, judged as if they accepted nothing. The changes and the advantages are theirs. */
	readonly unaccepted: Side<ReportInput>;
	readonly comparison: Comparison;
	readonly changes: readonly DesignChange[];
};
