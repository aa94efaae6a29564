/**
 * Ends a live test's last waits once its question is answered. A rehearsal in the simulator has shown that nothing after that changes an
 * expectation: neither the boot of a node that was reset, nor another round of a loop. A lab that takes another course waits in full.
 */
import {isSubset} from 'es-toolkit/array';
import type {Network} from '../../model/network/network.types.ts';
import type {Engine} from '../interface/engine.types.ts';
import {isFaultStart} from '../interface/events.ts';
import {REHEARSED_END, WAITED} from '../interface/stored-words.ts';
import {followCourse} from './course.ts';
import {isDelayed, STEP_KINDS} from './driver/step-kinds.ts';
import type {PlannedRun, PlannedStep, RehearsedEnd} from './plan.types.ts';

export type RehearsalWatch = {
	/** Says what the rehearsal has shown of the waits that follow. With `undefined` they last in full. */
	readonly expect: (end: RehearsedEnd | undefined) => void;
	/** Returns until when the lab has to wait for the nodes that boot at `bootMs`, or 0 if none does. */
	readonly untilMs: (bootMs: number) => number;
	/** Whether the cluster has failed to settle as it did in the rehearsal, so that a further wait would only repeat that. */
	readonly isLoopSeen: () => boolean;
	/** Records that a wait has left out what follows, and returns its outcome. A loop has not settled just because its nodes are off. */
	readonly leaveOut: (outcome: 'met' | 'limit') => 'met' | 'limit';
};

export function watchRehearsal(engine: Engine, network: Network): RehearsalWatch {
	const courseOf = followCourse(network);
	let end: RehearsedEnd | undefined;
	let isNoted = false;
	const sinceFault = () => engine.history().slice(engine.history().findLastIndex(isFaultStart));
	const faultMs = (): number => engine.history().findLast(isFaultStart)?.atMs ?? 0;
	const isFollowed = ({state, resetCount, troubles}: RehearsedEnd): boolean => {
		const course = courseOf(engine.history());
		return (
			engine.isResetComing?.() !== true &&
			isSubset(troubles, [...course.troubles]) &&
			(state === null ? course.resets.size >= resetCount : course.state === state)
		);
	};
	return {
		expect: given => {
			[end, isNoted] = [given, false];
		},
		untilMs: bootMs =>
			end !== undefined && bootMs > 0 && isFollowed(end)
				? Math.min(bootMs, faultMs() + end.afterMs)
				: bootMs,
		isLoopSeen: () =>
			end?.state === null &&
			end.resetCount === 0 &&
			isFollowed(end) &&
			sinceFault().some(
				event =>
					event.kind === 'waited' &&
					event.condition === WAITED.settled &&
					event.outcome === 'limit',
			),
		leaveOut: outcome => {
			if (end !== undefined && !isNoted) {
				isNoted = true;
				engine.record({
					kind: 'note',
					topic: REHEARSED_END,
					text: 'The lab waited no longer. It had gone as its rehearsal in the simulator, where nothing after this changed an expectation.',
					values: {afterMs: Math.round(engine.nowMs() - faultMs())},
				});
			}
			return end?.state === null ? 'limit' : outcome;
		},
	};
}

/** Returns the last step that changes something, or whose wait a user has written. Only the waits after it may end early. */
export const lastWrittenStep = ({steps, test}: PlannedRun): PlannedStep | undefined =>
	steps.findLast(
		step =>
			STEP_KINDS[step.kind].isChange ||
			isDelayed(step) ||
			(step.kind === 'wait' && (test?.isOwn === true || step.limitMs !== null)),
	);
