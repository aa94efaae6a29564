/** The progress events of a long-running use case. */
import type {ScenarioRun} from '../engines/interface/run.types.ts';

export type Progress =
	/** Announces the number of scenarios, including those that will be skipped. */
	| {readonly kind: 'plan'; readonly scenarios: number}
	/** A step begins, and replaces any unfinished one. `isSkipped`: it does not apply to the design. */
	| {readonly kind: 'begin'; readonly title: string; readonly isSkipped?: boolean}
	/** What the step is waiting for now. */
	| {readonly kind: 'waiting'; readonly text: string}
	/** The progress of the step, or of all scenarios after a `plan` event. */
	| {readonly kind: 'share'; readonly done: number; readonly total: number}
	/** A message about the whole run. */
	| {readonly kind: 'note'; readonly text: string}
	| {
			readonly kind: 'end';
			readonly status: ScenarioRun['status'];
			readonly reason: string | null;
			/** A one-line summary, if the step was a scenario. */
			readonly story?: string | null;
			/** The duration on the engine's clock. The default is the time since the step began. */
			readonly durationMs?: number;
	  };

export type OnProgress = (progress: Progress) => void;
