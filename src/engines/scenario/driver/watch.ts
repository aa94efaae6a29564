/** The time in which an expectation has to keep holding after it has passed. The history gets an event where that time ends. */
import type {Expectation} from '../../interface/expectation.types.ts';
import type {Happening} from '../../interface/history.types.ts';
import {WAITED} from '../../interface/stored-words.ts';
import {isRetransmitting} from '../../readings/retransmits.ts';
import type {ScenarioLab} from '../lab.ts';
import {voteObserver} from '../measurements.ts';
import {failoverMsOf, type Patience} from '../patience.ts';
import type {PlannedStep} from '../plan.types.ts';
import {STEP_KINDS} from './step-kinds.ts';

export type ExpectationWatch = {
	/** The expectations since the last change. There are none while the watch is paused. */
	readonly open: () => readonly Expectation[];
	/** Whether an expectation is open or paused. */
	readonly has: (expectation: Expectation) => boolean;
	/** Whether one of them has to keep holding until the cluster has settled, even beyond a `heal`. */
	readonly awaitsSettling: () => boolean;
	/** Called as each step begins. A step that changes something, such as a fault, ends the watch, and an expectation opens it. */
	readonly see: (step: PlannedStep) => Promise<void>;
	/** Returns the event that would end the watch now. There is none if it is not open. */
	readonly ending: () => Promise<readonly Happening[]>;
	readonly end: () => Promise<void>;
	/** Ends the watch for now. It goes on with the next step, unless the pause has been made final. */
	readonly pause: () => Promise<void>;
	readonly resume: () => void;
	/** Makes a pause final. */
	readonly dropPaused: () => void;
};

/** `hasReacted` says whether the cluster has had its time since the last change. */
export function createWatch(
	lab: ScenarioLab,
	hasReacted: () => Promise<boolean>,
): ExpectationWatch {
	let open: readonly Expectation[] = [];
	let paused: readonly Expectation[] = [];
	const setOpen = (expectations: readonly Expectation[]): void => {
		[open, paused] = [expectations, []];
		lab.observe(
			voteObserver(
				lab,
				open.flatMap(({claims}) => claims),
			),
		);
	};
	const awaitsSettling = (): boolean =>
		open.some(expectation => expectation.isAboutActiveFaults === true);
	const ending: ExpectationWatch['ending'] = async () => {
		if (open.length === 0) {
			return [];
		}
		const covers = open.map(({moment}) => moment);
		const condition = (await hasReacted()) ? WAITED.nextChange : WAITED.earlyChange;
		return [{kind: 'waited', condition, outcome: 'met', covers}];
	};
	const end = async (): Promise<void> => {
		(await ending()).forEach(event => lab.engine.record(event));
		setOpen([]);
	};
	return {
		open: () => open,
		has: expectation => [...paused, ...open].includes(expectation),
		awaitsSettling,
		see: async step => {
			if (step.kind === 'expect') {
				setOpen([...open, step.expectation]);
			} else if (STEP_KINDS[step.kind].isChange) {
				const goesOn = step.kind === 'heal' && awaitsSettling() && !(await hasReacted());
				await (goesOn ? null : end());
			}
		},
		ending,
		end,
		pause: async () => {
			const expectations = [...paused, ...open];
			await end();
			paused = expectations;
		},
		resume: () => setOpen([...paused, ...open]),
		dropPaused: () => {
			paused = [];
		},
	};
}

/** Whether the cluster has settled after a change, or has had as long as a whole failover takes. */
export async function hasReactedTo(
	lab: ScenarioLab,
	{patience, changedMs}: {readonly patience: Patience; readonly changedMs: number},
): Promise<boolean> {
	const failoverMs = Math.min(patience.settleLimitMs, patience.quietMs + failoverMsOf(patience));
	const nowMs = lab.engine.nowMs();
	const hadTime =
		nowMs - Math.max(changedMs, lab.timersEndMs()) >= failoverMs &&
		!isRetransmitting(lab.engine.history(), nowMs);
	return hadTime || lab.isQuiet(patience);
}
