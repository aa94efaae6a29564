/** The types of a check, which judges one rule, and of its outcome. A check sees the network and the histories, never an engine. */
import type {Evidence} from '../../engines/interface/engine.types.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {CheckId} from '../../model/network/check-ids.ts';
import type {RoundTripRequest} from './_request.ts';
import type {RootCause} from '../../outcome/causes.ts';
import type {Topic} from '../../outcome/outcome.types.ts';

export type Category =
	| 'latency'
	| 'quorum'
	| 'split-brain'
	| 'redundancy'
	| 'reachability'
	| 'storage'
	| 'recovery'
	| 'configuration';

export type Status = 'pass' | 'fail' | 'unknown' | 'not-applicable';

export type CheckInput = {
	readonly network: Network;
	readonly runs: readonly ScenarioRun[];
};

export type CheckOutcome = {
	readonly status: Status;
	readonly evidence: Evidence;
	/** One sentence with the numbers that decided. */
	readonly reason: string;
	/** A long reason in one short sentence that still names its subject. The first screen shows it in place of the reason. */
	readonly gist?: string | undefined;
	/** What to change, or `null` if nothing has to change. */
	readonly remedy: string | null;
	/** What the remedy of an unanswered check asks for, if that is only a run or the confirmation of an import's guess. */
	readonly awaits?: 'run' | 'confirmation' | undefined;
	readonly request?: RoundTripRequest | undefined;
	/** The end of the remedy: how to accept the risk instead. */
	readonly acceptance?: string;
	/** The remedy without that end. */
	readonly advice?: string | null;
	/** The open question of the design with which the reason begins, and what follows it. */
	readonly question?: {readonly text: string; readonly rest: string};
	/** Overrides the check's title, where that is not true of this outcome. */
	readonly title?: string;
	/** Overrides the check's own `gate`, for example when a missed limit is only a risk. */
	readonly gate?: boolean;
	/** The figures behind the reason. Each name includes its unit. */
	readonly values: Readonly<Record<string, number | string | boolean | null>>;
};

/** A warning on rows of the impact table. The table shows only the state in which a cluster settles, so it misses a risk such as a slow failover. */
export type Caveat = {
	/** Ids of rows in the impact table. */
	readonly failures: readonly string[];
	/** The warning in a few words, for each column that it concerns. */
	readonly cells: Readonly<Partial<Record<Topic, string>>>;
	readonly cutsOffNodes?: true;
	/** The caveat is only information and no warning, whatever the check's status is. */
	readonly isHarmless?: true;
};

/** The three answers of a result. */
type Question = 'latency' | 'quorum' | 'users';

/** The kinds of harm that no shortened list of findings leaves out. */
export type Harm = 'data' | 'every-guest' | 'hidden-dependency';

/** Returns a clause that says why the premise does not hold, or `null` if it holds. `failed` returns the outcome of a check that has failed. */
export type Premise = (facts: {
	readonly network: Network;
	readonly failed: (id: CheckId) => Pick<CheckOutcome, 'gate' | 'values'> | undefined;
}) => string | null;

/** A finding that shows harm without knowing why. */
export type Symptom = {
	readonly id: string;
	readonly cause?: RootCause | undefined;
	readonly failures: readonly string[];
};

export type SymptomFacts = {
	readonly network: Network;
	/** Returns a check's values if it has failed, and empty values otherwise. */
	readonly failed: (id: CheckId) => Pick<CheckOutcome, 'values'>;
};

export type SymptomTest = (symptom: Symptom, facts: SymptomFacts) => boolean;

/** What bears a cost: one part or figure, or several parts together. A comparison knows it by its `parts` and `pattern`, and never by its words. */
export type Subject = {
	/** Its name for a reader. It is empty for a failure or a check as a whole. */
	readonly subject: string;
	/** The names and ids in it. Without them, it is one name. */
	readonly parts?: readonly string[];
	/** The words between them. */
	readonly pattern?: string;
};

/** `status` is how a failure, a check or an expectation is judged, and `state` how severe a disruption is. `judge/compare/amounts.ts` has each scale. */
export type Measure =
	| 'status'
	| 'state'
	| 'protection'
	| 'outage'
	| 'data'
	| 'time'
	| 'estimate'
	| 'figure'
	| 'size'
	| 'shortage'
	| 'count';

export type Cost = Subject & {
	readonly measure: Measure;
	/** The larger, the worse. It is `Infinity` if it has no bound. */
	readonly amount: number;
	/** Without it, the amount is a forecast. */
	readonly evidence?: Evidence | undefined;
	/** In a change: the earlier amount, unless there was none. */
	readonly was?: number | undefined;
};

/**
 * Lists every subject that has the flaw, and not only the one that the outcome's reason names. Otherwise a repair would seem to harm the next one. An
 * amount that a run found has the limit as `was`, because a run may cross the limit by chance.
 */
export type ListCosts = (
	network: Network,
	outcome: Pick<CheckOutcome, 'values' | 'evidence'>,
) => readonly Cost[];

export type Check = {
	readonly id: CheckId;
	/** The check's title when it passes and when it fails. `afterFailure` names what is in doubt if only the state after a failure is unknown. */
	readonly titles: {readonly pass: string; readonly fail: string; readonly afterFailure?: string};
	readonly category: Category;
	/** Where the rule comes from: a document, or an upstream file. */
	readonly source: string;
	/** A failed gate makes the design not ready, whatever the score is. */
	readonly gate: boolean;
	/** The answers that the check bears on whenever it does not pass, even if it does not block. */
	readonly questions?: readonly Question[];
	/** The answers that it denies when it blocks, if those are not the ones of its category. */
	readonly denies?: readonly Question[];
	/** What its failure means, if a shortened list of findings must keep it. */
	readonly harm?: Harm;
	/** What has to hold for a pass to have tested anything. */
	readonly premises?: readonly Premise[];
	/**
	 * The findings whose cause this check names when it fails. They join its finding. If several checks explain one symptom, the lowest `rank` gets
	 * it, and then the first in the registry.
	 */
	readonly symptoms?: {readonly rank: 1 | 2 | 3 | 4 | 5; readonly include: SymptomTest};
	/**
	 * What a failure of the check costs each subject, so that a comparison sees a second one. It is `'failures'` if its subjects are rows of the impact
	 * table or runs, which are compared one by one. It is `'whole'` if it has no parts: it judges one setting, or is only ever a note. If it
	 * has no `figures` either, a comparison lists it as not judged when it fails in another way.
	 */
	readonly costs: ListCosts | 'failures' | 'whole';
	/** The `values` by which the check as a whole fails. The larger, the worse. They are compared even if the earlier design is not known. */
	readonly figures?:
		| Readonly<Record<string, Measure>>
		| ((values: CheckOutcome['values']) => readonly Cost[]);
	/** Whether the check only reports the impact table, which already weighs measured against simulated runs. */
	readonly readsTable?: true;
	/** Whether it judges what failures cost, and so fails with the rows of the impact table. */
	readonly failsWithRows?: true;
	/** The shipped scenarios whose question it answers from the design, where a run cannot or need not show it. */
	readonly answersFor?: readonly string[];
	/** The risk points of its failure, in place of its category's. A failure that blocks has at least those of any mandatory check. */
	readonly riskPoints?: number;
	/** The causes in the impact table that this check also finds. A result reports each cause once, from either the table or the check. */
	readonly finds?: readonly RootCause[];
	/** Checks whose failure makes this one fail too. It then joins their finding. */
	readonly followsFrom?: readonly CheckId[];
	/** Checks that only show an effect of this one's flaw. Where this one blocks, they join its finding. */
	readonly explains?: readonly CheckId[];
	/** The scenarios that show the harm which this check predicts. Where it fails, the default suite runs them too. */
	readonly shownBy?: readonly string[];
	/** Returns the warnings that an outcome puts on single failures. The impact table shows no tick for a failure with a warning. */
	readonly caveats?: (
		network: Network,
		outcome: Pick<CheckOutcome, 'status' | 'values'>,
	) => readonly Caveat[];
	readonly judge: (input: CheckInput) => CheckOutcome;
};
