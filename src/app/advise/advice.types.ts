/** The document that `advise` ends with. */
import type {TradeOff} from '../../report/summary/trade-off.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import type {CheckId} from '../../model/network/check-id.types.ts';

export const ADVICE_SCHEMA_VERSION = 1;

export type AdvisedChange = {
	readonly id: string;
	readonly title: string;
	readonly costs: string;
	readonly monthlyEur: number | null;
	readonly weakens: string | null;
};

/** A set of changes that was tried. */
export type TriedSet = {
	readonly changes: readonly AdvisedChange[];
	readonly verdict: Result['verdict'];
	/** Set if round trips miss 2 ms, and the owner has not accepted that. */
	readonly missesTwoMs?: true;
	readonly score: number;
	/** How the set was judged. `static` means by the forecast alone. */
	readonly evidence: 'static' | 'simulated';
	/** Whether the set makes a design ready that was not, even if risks remain. */
	readonly turns: boolean;
	/** Set if the design is ready, and `prove` does not recommend all of these changes. */
	readonly goesFurther?: true;
	/** The ids of the checks that pass only with these changes (`mends`), and of those that no longer pass with them (`breaks`). */
	readonly mends: readonly string[];
	readonly breaks: readonly string[];
	/** The monthly price of all its changes, or `null` if some prices are unknown. */
	readonly monthlyEur: number | null;
	/** What to buy for all its changes together, such as `1 switch` and `5 cables`. */
	readonly toBuy: readonly string[];
	/** The same list part by part, with speeds and the ends of cables. It is left out if nothing is bought. */
	readonly parts?: NonNullable<Result['nextSteps'][number]['parts']>;
	/** The difference in hardware, price and downtime to the design as it is. */
	readonly tradeOff?: TradeOff;
	/** What users still lose in the failures that these changes improve. */
	readonly stillLost?: string;
	/** The failover that these changes give up. */
	readonly lostFailover?: string;
	/** The other failures that cost more with these changes, and the risks that they add. */
	readonly harm?: string;
	/** What a pull request with this suggestion can list under `acceptRegressions`, as in `pipeline.acceptable`. */
	readonly regressions?: readonly string[];
	/** Why the yearly downtime is higher with these changes. It is missing unless the downtime rises. */
	readonly downtimeReason?: string;
};

/** A blocking check that no set of changes makes pass. */
export type Unrepaired = {
	readonly check: CheckId;
	readonly reason: string;
	/** Why there is no repair. */
	readonly why: string;
	/** The check's own advice. */
	readonly remedy: string | null;
};

/** A risk that a ready design still has. */
export type RiskLeft = {
	/** The id of its finding. */
	readonly id: string;
	readonly text: string;
	/** How to accept it, or how to answer it if it is an open question. */
	readonly settlement: string;
};

/** One of the four answers, as the first screen shows it. */
export type ShownAnswer = {
	readonly label: string;
	readonly tone: NonNullable<Result['answers']['latency']>['mark'];
	readonly word: string;
	readonly cause: string;
};

export type Advice = {
	readonly schemaVersion: typeof ADVICE_SCHEMA_VERSION;
	readonly design: {readonly name: string; readonly title: string; readonly file: string};
	readonly seed: number;
	readonly command: string;
	readonly verdict: Result['verdict'];
	readonly missesTwoMs?: true;
	readonly score: number;
	/** Set if only the forecast judged the unchanged design, which happens for a large cluster that it finds not ready. */
	readonly evidence?: 'static';
	/** The answers for the design as it is, and with the chosen set. */
	readonly answers: readonly ShownAnswer[];
	readonly answersAfter?: readonly ShownAnswer[];
	/** With the chosen set, or else as it is: the failures that still take most guests, an unsupported release, and what was not judged. */
	readonly limits: readonly string[];
	/** Up to three sets that make the design ready in the simulator. The result's next steps come first. */
	readonly turning: readonly TriedSet[];
	/** If no set makes the design ready, the one that leaves the fewest problems, provided that any helps. */
	readonly nearest: TriedSet | null;
	readonly unrepaired: readonly Unrepaired[];
	/** For a design that is ready, the sets that remove a risk in the simulator, ordered like `turning`. */
	readonly improving: readonly TriedSet[];
	/** The first step of `prove`, which may be one that no edit makes, such as a ping. A design that is not ready has it only for a ping before a purchase. */
	readonly nextStep?: string;
	/** If only the default of 2 ms forbids the latency: how much more the cluster bears, what the platform allows, and how to accept it. */
	readonly latencyWayOut?: string;
	/** What is left to decide after the chosen set, or in a ready design for which there is none. */
	readonly risksLeft: readonly RiskLeft[];
	/** Set if the design has guests but no guest network, so that no verdict here covers their users' access. */
	readonly isAccessUnchecked?: true;
	/** Every set that was tried. */
	readonly tried: readonly TriedSet[];
	/** The design's text, changed by the chosen one of the turning sets, as lines that begin with `-`, `+` or a blank. */
	readonly patch: readonly string[];
	readonly applied: string | null;
};
