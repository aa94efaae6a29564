/** Combines the progress of a proof's live labs into one progress line. */
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import type {PlannedRun} from '../../engines/scenario/plan.types.ts';
import {measuresRoundTrips} from '../../engines/scenario/measuring.ts';
import type {PlannedWork} from './run-planned.ts';
import type {OnProgress} from '../progress.types.ts';

/** A scenario that measures round trips takes about as long as two that break something. */
const MEASURING_WEIGHT = 2;

export type ExpectedTimes = {
	readonly startMs: number;
	/** The expected duration of each planned run, by its id. */
	readonly scenarioMs: ReadonlyMap<string, number>;
};

/**
 * Wraps the work so that it reports the share done of its expected time. A scenario that runs alone counts once for each lab,
 * since the others wait.
 */
export function withShareDone(
	work: PlannedWork,
	labCount: number,
	expected: ExpectedTimes | null = null,
): PlannedWork {
	const weightOf = (plan: PlannedRun): number => {
		const isMeasuring = measuresRoundTrips(plan);
		const length = expected?.scenarioMs.get(plan.id) ?? (isMeasuring ? MEASURING_WEIGHT : 1);
		return plan.refusal === null ? length * (isMeasuring ? labCount : 1) : 0;
	};
	const weights = new Map(work.plans.map(plan => [plan.id, weightOf(plan)]));
	const bringUpWeight = labCount * (expected?.startMs ?? 1);
	const total = [...weights.values()].reduce((sum, weight) => sum + weight, bringUpWeight);
	let scenariosDone = 0;
	work.onProgress({kind: 'share', done: 0, total});
	return {
		...work,
		onRun: run => {
			scenariosDone += weights.get(run.id) ?? 0;
			work.onRun?.(run);
		},
		onProgress: progress => {
			// The first step to end is the first lab's bring-up.
			if (progress.kind === 'end') {
				work.onProgress({kind: 'share', done: bringUpWeight + scenariosDone, total});
			}
			work.onProgress(progress);
		},
	};
}

type Sharing = {
	/** The runs of all labs, in the order in which they ended. */
	readonly runs: readonly ScenarioRun[];
	/** Whether the first lab is still measuring round trips. Meanwhile the progress line shows only that lab. */
	readonly isMeasuring: () => boolean;
	readonly isFirst: boolean;
};

/**
 * Lets several labs share one progress line. It shows the lab that reported last, and each scenario is reported when
 * it ends.
 */
export function sharingOneLine(
	{onProgress}: Pick<PlannedWork, 'onProgress'>,
	{runs, isMeasuring, isFirst}: Sharing,
): OnProgress {
	let begun = '';
	return progress => {
		if (isFirst && isMeasuring()) {
			onProgress(progress);
			return;
		}
		if (progress.kind === 'begin') {
			begun = progress.title;
		} else if (progress.kind === 'end' && progress.story !== undefined) {
			// Only the end of a scenario has a `story`. Its `begin` is repeated, since another lab may have taken the line meanwhile.
			onProgress({kind: 'begin', title: begun});
			onProgress({...progress, durationMs: runs.at(-1)?.durationMs ?? 0});
		} else if (progress.kind === 'note') {
			onProgress(progress);
		}
		if (progress.kind === 'waiting' && !isMeasuring()) {
			onProgress({kind: 'begin', title: begun});
			onProgress(progress);
		}
	};
}
