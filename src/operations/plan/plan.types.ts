/** A plan for work on a running cluster: the answer, and the steps in order. It is plain data, and `--json` prints it as it is. */
import type {PlanStep, ScenarioStep} from '../procedures/step.types.ts';

/** The exit codes are 0, 1 and 2. */
export type PlanAnswer = 'yes' | 'no' | 'cannot-tell';

export type Plan = {
	readonly schemaVersion: 1;
	/** Small letters, digits and `-`, at most 60. It names the scenario. */
	readonly name: string;
	/** The plan's heading, such as `Stop node2`. */
	readonly title: string;
	/** The file of the design that the scenario starts from. */
	readonly design: string;
	/** Says that plans are experimental, and why. */
	readonly experimental?: string;
	/** When the plan was made, in ISO 8601. */
	readonly plannedAt?: string;
	/** When the oldest report was taken, if one says so: `2025-03-04 09:12 +0100`. */
	readonly readAt?: string;
	readonly answer: PlanAnswer;
	/** What a yes depends on, and could not be read: `the reports are current`, `shop can migrate`. */
	readonly onlyIf?: string;
	/** Follows "Yes: ", "No: " or "Cannot tell: ", and has no full stop. */
	readonly reason: string;
	/** What the answer rests on. `static` means the forecast alone. */
	readonly evidence: 'static' | 'simulated';
	/** Printed between the answer and the steps. One without lines is left out. */
	readonly sections: readonly Section[];
	readonly steps: readonly PlanStep[];
	/** What the answer takes for granted, one sentence each. */
	readonly assumptions: readonly string[];
	/** The rest of the scenario file, whose steps are those of `steps`. */
	readonly scenario: ScenarioFrame;
};

/** Such as "First", "Cost" or "Not planned". All texts of a plan are plain, with `code` in backticks. */
export type Section = {
	/** Stable, for programs: `cost`, `one-more-failure`, `not-planned`. */
	readonly id: string;
	readonly title: string;
	readonly lines: readonly string[];
};

export type ScenarioFrame = {
	/** Steps that make the state that the plan starts from, such as parts that are down already. */
	readonly before: readonly ScenarioStep[];
	/** The numbers of steps that repeat others for an equivalent node. The simulator runs them only when asked to. */
	readonly repeated?: readonly number[];
	/** Further top-level keys, such as `expect` and `failOnHarm`. */
	readonly keys: Readonly<Record<string, unknown>>;
};
