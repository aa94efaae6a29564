/** Keeps what the live labs had measured when a proof is interrupted. */
import {counted} from '../../core/text.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import type {Broken, PlannedWork} from './run-planned.ts';
import {describeRunStory} from '../../outcome/words/story.ts';

/** Calls `run`. On an abort, `onInterrupted` gets the finished scenarios, if there are any, at once and while the labs are still being removed. */
export async function keepingFinished<Ran>(
	work: PlannedWork,
	onInterrupted: ((finished: Broken) => Promise<void>) | undefined,
	run: (work: PlannedWork) => Promise<Ran>,
): Promise<Ran> {
	const finished: ScenarioRun[] = [];
	const onRun = (finishedRun: ScenarioRun): void => {
		if (finishedRun.events.length > 0) {
			finished.push(finishedRun);
		}
		work.onRun?.(finishedRun);
	};
	let keeping: Promise<void> | undefined;
	const keep = (): void => {
		if (finished.length > 0) {
			keeping = onInterrupted?.({runs: [...finished], why: summaryOf(work, finished)});
			// A failure is thrown below, once the labs have ended.
			keeping?.catch(() => undefined);
		}
	};
	work.signal?.addEventListener('abort', keep);
	try {
		return await run({...work, onRun});
	} finally {
		work.signal?.removeEventListener('abort', keep);
		await keeping;
	}
}

function summaryOf({plans, network}: PlannedWork, finished: readonly ScenarioRun[]): string {
	const planned = counted(plans.filter(({refusal}) => refusal === null).length, 'scenario');
	return [
		`The proof was interrupted after ${finished.length} of ${planned}, so there is no verdict. Finished so far:`,
		...finished.map(
			run => `- ${run.title}: ${run.reason ?? describeRunStory(network, run) ?? 'done'}`,
		),
	].join('\n');
}
