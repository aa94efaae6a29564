/** The result that the runner hands to the checks: one run of a scenario, or the reason why it did not run. */
import type {Evidence} from './engine.types.ts';
import type {Expectation} from './expectation.types.ts';
import type {HistoryEvent} from './history.types.ts';
import type {Inferred} from './parts.schema.ts';
import type {DeviceRecords, KeptLogs} from './records.types.ts';
import type {testRunSchema} from './test-run.schema.ts';

export type ScenarioRun = {
	/** An id that is unique within a result, such as `node-crash:serveur1`. A scenario with only one run uses its name. */
	readonly id: string;
	/** The scenario document's name. */
	readonly scenario: string;
	readonly title: string;
	/** The document's own tags, then its targets as selectors: `node:serveur1`. */
	readonly tags: readonly string[];
	/** The names of parts that were not tested because they are interchangeable with this run's target. */
	readonly standsFor?: readonly string[];
	/**
	 * The results with other seeds, if the run was repeated. If any failed a mandatory check, this is the run of the first
	 * of `failed`.
	 */
	readonly seeds?:
		| {readonly tried: readonly number[]; readonly failed: readonly number[]}
		| undefined;
	readonly evidence: Evidence;
	/** A run has `failed` if the engine could not run it. It is `not-applicable` if the design lacks what it tests. */
	readonly status: 'completed' | 'failed' | 'not-applicable';
	/** Why the run did not complete, or `null` if it did. */
	readonly reason: string | null;
	readonly durationMs: number;
	readonly expectations?: readonly Expectation[];
	/** This is present if the scenario was run as a test. */
	readonly test?: TestRun | undefined;
	/** The steps ended before the cluster had settled, so the run does not show what its fault costs. */
	readonly endedEarly?: true | undefined;
	/** It was skipped because the cluster, or its storage, never came up in its lab. */
	readonly skippedAsNotUp?: true | undefined;
	/** It has `failed` because one of its faults did not do what it says. */
	readonly hasMissedFault?: true | undefined;
	/** The logs and files that a live lab recorded since its previous scenario. A finished proof has `logs` instead. */
	readonly records?: readonly DeviceRecords[];
	readonly logs?: KeptLogs | undefined;
	/**
	 * The events from `scenario begin` to `scenario end`, or none if nothing ran. They open with the state of quorum,
	 * storage and addresses, so that the run can be judged without the earlier runs of its lab.
	 */
	readonly events: readonly HistoryEvent[];
};

export type TestRun = Inferred<typeof testRunSchema>;
