/** The types of a check, which judges one rule, and of its outcome. A check sees the network and the histories, never an engine. */
import type {Evidence} from '../../engines/interface/engine.types.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {RoundTripRequest} from './_request.ts';
import type {Topic} from '../../outcome/outcome.types.ts';
import type {EntriesToAccept} from './_acceptance.schema.ts';
import type {CheckId} from '../../model/network/check-id.types.ts';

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

/** The kinds of flaw that a check tells apart from its usual one. `scoring/findings/causes.ts` says what each means for a result. */
export const FLAW_KINDS = [
	// A path is missing, by itself or for the same NIC as that of corosync, storage or the guests.
	'no-path',
	'no-path-as-corosync',
	'no-path-as-storage',
	'no-path-as-guests',
	// The typical round trip misses the limit, but its range does not decide that.
	'likely-too-slow',
	// A link stays full for so long that watchdogs reset nodes. It may also miss a mandatory limit, which holds for every purpose.
	'link-stays-full',
	'link-stays-full-beyond-limit',
	// A job fills every link, but is not known to outlast a watchdog.
	'short-job',
	'unlimited-traffic',
	// Corosync shares only a broadcast domain with storage, and no cable.
	'one-segment',
	'lossy-detour',
	'dead-spare-link',
	// One failure brings corosync onto a link that misses the owner's limit.
	'slow-fallback',
	'root-decides-latency',
	'one-working-link',
	'links-share-port',
	'links-share-part',
	'bond-beneath-every-link',
	'fence-loop',
	'leases-expire',
	'ha-without-fencing',
] as const;

export type FlawKind = (typeof FLAW_KINDS)[number];

/** An outcome that fails or has no answer is one flaw. */
export type CheckOutcome = {
	readonly status: Status;
	readonly evidence: Evidence;
	/** One sentence with the numbers that decided. */
	readonly reason: string;
	/** A long reason in one short sentence that still names its subject. The first screen shows it in place of the reason. */
	readonly gist?: string | undefined;
	/** What to change, or `null` if nothing has to change. */
	readonly remedy: string | null;
	/** The kind of its flaw, unless that is the check's usual one. */
	readonly flaw?: FlawKind | undefined;
	/** The flaw is only a note, which changes neither the verdict nor the score. */
	readonly isNote?: true | undefined;
	/** The rows of the impact table in which the flaw shows. */
	readonly failures?: readonly string[] | undefined;
	/**
	 * What a check without an answer needs, if that is only a run, the simulator, a run that the lab has not skewed, the confirmation of an import's
	 * guess, or the repair of another flaw.
	 */
	readonly awaits?: 'run' | 'simulator' | 'trusted-run' | 'confirmation' | 'repair' | undefined;
	readonly request?: RoundTripRequest | undefined;
	/** The end of the remedy: how to accept the risk instead. */
	readonly acceptance?: string;
	/** The limit that `acceptance` offers. */
	readonly toAccept?: EntriesToAccept | undefined;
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

/** Returns a clause that says why the premise does not hold, or `null` if it holds. `failed` returns the outcome of a check that has failed. */
export type Premise = (facts: {
	readonly network: Network;
	readonly failed: (id: CheckId) => Pick<CheckOutcome, 'gate' | 'flaw' | 'values'> | undefined;
}) => string | null;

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
	outcome: Pick<CheckOutcome, 'failures' | 'values' | 'evidence'>,
) => readonly Cost[];

export type Check = {
	/** It is also the name of its file, from which `npm run generate` makes the type. */
	readonly id: CheckId;
	/** The check's title when it passes and when it fails. `afterFailure` names what is in doubt if only the state after a failure is unknown. */
	readonly titles: {readonly pass: string; readonly fail: string; readonly afterFailure?: string};
	readonly category: Category;
	/** Where the rule comes from: a document, or an upstream file. */
	readonly source: string;
	/** A failed gate makes the design not ready, whatever the score is. */
	readonly gate: boolean;
	/** What has to hold for a pass to have tested anything. */
	readonly premises?: readonly Premise[];
	/**
	 * What a failure of the check costs each subject, so that a comparison sees a second one. With `'rows'` it only reports the impact table, and
	 * with `'runs'` its subjects are runs. Both are compared one by one. It is `'whole'` if it has no parts: it judges one setting, or is only ever a
	 * note. If it has no `figures` either, a comparison lists it as not judged when it fails in another way.
	 */
	readonly costs: ListCosts | 'rows' | 'runs' | 'whole';
	/** The `values` by which the check as a whole fails. The larger, the worse. They are compared even if the earlier design is not known. */
	readonly figures?:
		| Readonly<Record<string, Measure>>
		| ((values: CheckOutcome['values']) => readonly Cost[]);
	/** Returns the warnings that an outcome puts on single failures. The impact table shows no tick for a failure with a warning. */
	readonly caveats?: (
		network: Network,
		outcome: Pick<CheckOutcome, 'status' | 'flaw' | 'isNote' | 'values'>,
	) => readonly Caveat[];
	readonly judge: (input: CheckInput) => CheckOutcome;
};
