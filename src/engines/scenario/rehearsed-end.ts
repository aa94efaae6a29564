/**
 * Ends a live test's last waits once its question is answered. A rehearsal in the simulator has shown that nothing after that changes an
 * expectation. The boot of a node that was reset is left out only by a lab that takes the same course. A ring that never became quiet in the
 * simulator takes another course in every run, and is watched for a fixed time.
 */
import {isSubset} from 'es-toolkit/array';
import type {Network} from '../../model/network/network.types.ts';
import type {Engine} from '../interface/engine.types.ts';
import {isFaultStart, notesOnTopic} from '../interface/events.ts';
import type {HistoryEvent} from '../interface/history.types.ts';
import {REHEARSED_END, WAITED} from '../interface/stored-words.ts';
import {reformMsOf} from '../readings/recovery.ts';
import {followCourse} from './course.ts';
import {isDelayed, STEP_KINDS} from './driver/step-kinds.ts';
import type {PlannedRun, RehearsedEnd} from './plan.types.ts';
import {untilSettled} from './quiet.ts';
import {firstResetMs} from './timers/watchdogs.ts';

export type RehearsalWatch = {
	/** Says when the waits that follow can end. With `undefined` they last in full. */
	readonly expect: (plan: Pick<PlannedRun, 'rehearsedEnd' | 'hasFailed'> | undefined) => void;
	/** Returns until when the lab has to wait for nodes that were reset, or 0 if it need not. */
	readonly bootsEndMs: () => number;
	/** Whether no further wait under the last fault is needed. */
	readonly hasSeenEnough: () => boolean;
	/** Waits until the cluster has settled, or the rehearsal has shown the rest. */
	readonly untilSettled: typeof untilSettled;
};

/** `bootMs` says when the last awaited node boots, and is 0 if there is none. */
export function watchRehearsal(
	engine: Engine,
	network: Network,
	bootMs: () => number,
): RehearsalWatch {
	const courseOf = followCourse(network);
	const loopWatchMs = firstResetMs(network) + reformMsOf(network.cluster) + LOOP_MARGIN_MS;
	let end: RehearsedEnd | undefined;
	let hasFailed: PlannedRun['hasFailed'];
	const isFollowed = ({state, troubles}: RehearsedEnd): boolean => {
		const course = courseOf(engine.history());
		return (
			engine.isResetComing?.() !== true &&
			isSubset(troubles, [...course.troubles]) &&
			course.state === state
		);
	};
	const bootsEndMs = (): number =>
		end !== undefined && bootMs() > 0 && isFollowed(end)
			? Math.min(bootMs(), lastFaultMs(engine) + end.afterMs)
			: bootMs();
	const leavesOutBoots = (): boolean => bootsEndMs() < bootMs();
	const loopEndMs = (): number =>
		end?.state === null ? lastFaultMs(engine) + loopWatchMs : Infinity;
	// Without resets, the cluster has shown its loop once a wait has timed out.
	const isLoopSeen = (): boolean =>
		engine.nowMs() >= loopEndMs() ||
		(end?.state === null &&
			end.resetCount === 0 &&
			engine.isResetComing?.() !== true &&
			sinceLastFault(engine).some(isTimeout));
	const isOver = (): boolean => isLoopSeen() || hasFailed?.(engine) === true;
	return {
		expect: plan => {
			[end, hasFailed] = [plan?.rehearsedEnd, plan?.hasFailed];
		},
		bootsEndMs,
		hasSeenEnough: isOver,
		untilSettled: async (quiet, wait, limitMs) => {
			// Blocked writes may go on only when the nodes are back.
			const awaitWrites = async (untilMs: number): Promise<boolean> =>
				!leavesOutBoots() && !isOver() && quiet.awaitWrites(Math.min(untilMs, loopEndMs()));
			const hasSeenEnough = end?.state === null || hasFailed ? isOver : undefined;
			const outcome = await untilSettled({...quiet, awaitWrites, hasSeenEnough}, wait, limitMs);
			if (outcome === 'met' ? leavesOutBoots() : isOver()) {
				noteEarlyEnd(engine, hasFailed?.(engine) === true ? 'failed' : 'rehearsed');
			}
			return outcome;
		},
	};
}

/** The time after the first resets in which the other nodes can form their memberships, and storage can react to them. It is a choice. */
const LOOP_MARGIN_MS = 10_000;

const WHY_ENDED = {
	failed: 'The test had failed already.',
	rehearsed: 'In the simulator, nothing after this changed an expectation.',
};

const sinceLastFault = ({history}: Engine): readonly HistoryEvent[] =>
	history().slice(history().findLastIndex(isFaultStart));

const lastFaultMs = ({history}: Engine): number => history().findLast(isFaultStart)?.atMs ?? 0;

const isTimeout = (event: HistoryEvent): boolean =>
	event.kind === 'waited' && event.condition === WAITED.settled && event.outcome === 'limit';

function noteEarlyEnd(engine: Engine, reason: keyof typeof WHY_ENDED): void {
	if (notesOnTopic(sinceLastFault(engine), REHEARSED_END).length === 0) {
		engine.record({
			kind: 'note',
			topic: REHEARSED_END,
			text: `The lab waited no longer. ${WHY_ENDED[reason]}`,
			values: {afterMs: Math.round(engine.nowMs() - lastFaultMs(engine)), reason},
		});
	}
}

/** Returns the index of the last step that changes something, or whose wait a user has written. Only the waits after it may end early. */
export const lastWrittenIndex = ({steps, test}: PlannedRun): number =>
	steps.findLastIndex(
		step =>
			STEP_KINDS[step.kind].isChange ||
			isDelayed(step) ||
			(step.kind === 'wait' && (test?.isOwn === true || step.limitMs !== null)),
	);
