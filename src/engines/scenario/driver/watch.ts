/** The time in which an expectation has to keep holding after it has passed. */
import type {Happening} from '../../interface/history.types.ts';
import {EARLY_CHANGE, isCounted, NEXT_CHANGE} from '../../outcome/expectations/keeps-holding.ts';
import {isRetransmitting} from '../../outcome/doubts/retransmits.ts';
import type {ScenarioLab} from '../lab.ts';
import {GUESTS_MS, type Patience} from '../patience.ts';
import type {PlannedStep} from '../plan.types.ts';
import {LET_END, REACT, SETTLE, STEP_KINDS} from './step-kinds.ts';

export type Watch = {
	/** Whether an expectation still has to keep holding. */
	readonly isOpen: () => boolean;
	/** Is called as each step begins. A change ends the watch, and an expectation with `within` opens it. */
	readonly see: (step: PlannedStep) => Promise<void>;
	/** Returns the event that would end the watch now. There is none if it is not open. */
	readonly ending: () => Promise<readonly Happening[]>;
	readonly end: () => Promise<void>;
	/** Whether the last steps were expectations with limits, and a fault had yet to run its course. */
	readonly hasFinalLimits: () => boolean;
	/** Ends the watch after the last step. The final limits count up to here. */
	readonly finish: () => Promise<void>;
};

/** `hasReacted` says whether the cluster has had its time since the last change. */
export function createWatch(
	{engine, temporaryMs}: ScenarioLab,
	hasReacted: () => Promise<boolean>,
): Watch {
	let isOpen = false;
	let covers: readonly string[] = [];
	const ending: Watch['ending'] = async () =>
		isOpen
			? [
					{
						kind: 'waited',
						condition: (await hasReacted()) ? NEXT_CHANGE : EARLY_CHANGE,
						outcome: 'met',
					},
				]
			: [];
	const end = async (): Promise<void> => {
		(await ending()).forEach(event => engine.record(event));
		isOpen = false;
	};
	return {
		isOpen: () => isOpen,
		see: async step => {
			if (STEP_KINDS[step.kind].isChange) {
				await end();
			}
			if (step.kind === 'expect') {
				const {withinMs, claims, moment} = step.expectation;
				isOpen ||= withinMs !== null;
				covers = temporaryMs() > 0 && claims.some(isCounted) ? [...covers, moment] : covers;
			} else if (step.kind !== 'probe' && ![LET_END, REACT, SETTLE].includes(step)) {
				covers = [];
			}
		},
		ending,
		end,
		hasFinalLimits: () => covers.length > 0,
		finish: async () => {
			await end();
			if (covers.length > 0) {
				engine.record({
					kind: 'waited',
					condition: 'the end of every fault',
					outcome: 'met',
					covers,
				});
				covers = [];
			}
		},
	};
}

/** Whether the cluster has settled after a change, or has had as long as a whole failover takes. */
export async function hasReactedTo(
	lab: ScenarioLab,
	{patience, changedMs}: {readonly patience: Patience; readonly changedMs: number},
): Promise<boolean> {
	const failoverMs = Math.min(patience.settleLimitMs, patience.quietMs + GUESTS_MS);
	const nowMs = lab.engine.nowMs();
	const hadTime = nowMs - changedMs >= failoverMs && !isRetransmitting(lab.engine.history(), nowMs);
	return hadTime || lab.isQuiet(patience);
}
