/**
 * Ends a live test's last waits once its question is answered. A rehearsal in the simulator has shown that nothing after that changes an
 * expectation: neither the boot of a node that was reset, nor another round of a loop. A lab that takes another course waits in full.
 */
import {isSubset} from 'es-toolkit/array';
import type {Network} from '../../model/network/network.types.ts';
import type {Engine} from '../interface/engine.types.ts';
import {isFaultStart, notesOnTopic} from '../interface/events.ts';
import type {HistoryEvent} from '../interface/history.types.ts';
import {REHEARSED_END, WAITED} from '../interface/stored-words.ts';
import {followCourse} from './course.ts';
import {isDelayed, STEP_KINDS} from './driver/step-kinds.ts';
import type {PlannedRun, RehearsedEnd} from './plan.types.ts';
import {untilSettled} from './quiet.ts';

export type RehearsalWatch = {
	/** Says what the rehearsal has shown of the waits that follow. With `undefined` they last in full. */
	readonly expect: (end: RehearsedEnd | undefined) => void;
	/** Returns until when the lab has to wait for nodes that were reset, or 0 if it need not. */
	readonly bootsEndMs: () => number;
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
	let end: RehearsedEnd | undefined;
	const isFollowed = ({state, resetCount, troubles}: RehearsedEnd): boolean => {
		const course = courseOf(engine.history());
		return (
			engine.isResetComing?.() !== true &&
			isSubset(troubles, [...course.troubles]) &&
			(state === null ? course.resets.size >= resetCount : course.state === state)
		);
	};
	const bootsEndMs = (): number =>
		end !== undefined && bootMs() > 0 && isFollowed(end)
			? Math.min(bootMs(), lastFaultMs(engine) + end.afterMs)
			: bootMs();
	const leavesOutBoots = (): boolean => bootsEndMs() < bootMs();
	// Without resets, the cluster has shown its loop once a wait has timed out.
	const isLoopSeen = (): boolean =>
		end?.state === null &&
		end.resetCount === 0 &&
		isFollowed(end) &&
		sinceLastFault(engine).some(isTimeout);
	return {
		expect: given => {
			end = given;
		},
		bootsEndMs,
		untilSettled: async (quiet, wait, limitMs) => {
			const leavesOutLoop = isLoopSeen();
			// Blocked writes may go on only when the nodes are back.
			const awaitWrites = async (untilMs: number): Promise<boolean> =>
				!leavesOutBoots() && quiet.awaitWrites(untilMs);
			const outcome = await untilSettled(
				{...quiet, awaitWrites},
				wait,
				leavesOutLoop ? 0 : limitMs,
			);
			if (leavesOutLoop || (outcome === 'met' && leavesOutBoots())) {
				noteEarlyEnd(engine);
				// A loop has not settled just because its nodes are off.
				return end?.state === null ? 'limit' : outcome;
			}
			return outcome;
		},
	};
}

const sinceLastFault = ({history}: Engine): readonly HistoryEvent[] =>
	history().slice(history().findLastIndex(isFaultStart));

const lastFaultMs = ({history}: Engine): number => history().findLast(isFaultStart)?.atMs ?? 0;

const isTimeout = (event: HistoryEvent): boolean =>
	event.kind === 'waited' && event.condition === WAITED.settled && event.outcome === 'limit';

function noteEarlyEnd(engine: Engine): void {
	if (notesOnTopic(sinceLastFault(engine), REHEARSED_END).length === 0) {
		engine.record({
			kind: 'note',
			topic: REHEARSED_END,
			text: 'The lab waited no longer. It had gone as its rehearsal in the simulator, where nothing after this changed an expectation.',
			values: {afterMs: Math.round(engine.nowMs() - lastFaultMs(engine))},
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
