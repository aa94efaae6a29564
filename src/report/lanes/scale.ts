/** What a timeline has at a terminal and as a picture: its axis, and the times beside each lane. */
import {range, sumBy} from 'es-toolkit/math';
import {maxOf} from '../../core/lists.ts';
import {testTimeText} from '../../engines/readings/faults/fault-words.ts';
import {briefTime} from '../../judge/scoring/test-view/wording.ts';
import type {TimelineLane} from '../../outcome/lane.schema.ts';

const STEPS_MS = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600].map(
	seconds => seconds * 1000,
);

const TICKS_MAX = 4;

/** The length of the axis if everything begins at once, and nothing ends. */
const UNCHANGING_MS = 60_000;

export type TimeAxis = {readonly beginMs: number; readonly endMs: number; readonly stepMs: number};

/** The axis ends soon after the last change. */
export function axisOf(lanes: readonly TimelineLane[]): TimeAxis {
	const changesMs = lanes.flatMap(({spans}) =>
		spans.flatMap(({fromMs, toMs, atMostMs}) => [fromMs, atMostMs ?? toMs ?? 0]),
	);
	const latestMs = maxOf(changesMs, 0);
	const lastMs = latestMs < 1000 ? UNCHANGING_MS : latestMs;
	const hasOpen = lanes.some(({spans}) =>
		spans.some(({fromMs, toMs}) => toMs === null && fromMs > 0.85 * lastMs),
	);
	return axisBetween(0, hasOpen ? lastMs / 0.85 : lastMs);
}

/** It begins at the last tick that is no later than `fromMs`. */
export function axisBetween(fromMs: number, endMs: number): TimeAxis {
	const lengthMs = endMs - fromMs;
	const hoursMs = 3_600_000 * Math.ceil(lengthMs / TICKS_MAX / 3_600_000);
	const stepMs = STEPS_MS.find(step => lengthMs <= (TICKS_MAX + 0.25) * step) ?? hoursMs;
	return {beginMs: stepMs * Math.floor(fromMs / stepMs), endMs, stepMs};
}

export const listTicksMs = ({beginMs, endMs, stepMs}: TimeAxis): readonly number[] =>
	range(beginMs, endMs + 1, stepMs);

/** Such as `1:10 to 2:10`, `from 0:07`, `up to 42 s`, or the total of several spans. */
export function describeTimes({spans}: TimelineLane): string {
	const [first, second] = spans;
	if (first === undefined || spans.some(({toMs}) => toMs === null)) {
		return `from ${testTimeText(first?.fromMs ?? 0)}`;
	}
	const totalMs = sumBy(spans, ({fromMs, toMs, atMostMs}) => (atMostMs ?? toMs ?? 0) - fromMs);
	if (spans.some(({atMostMs}) => atMostMs !== undefined)) {
		return `up to ${totalMs < 60_000 ? briefTime(totalMs) : testTimeText(totalMs)}`;
	}
	return second === undefined && totalMs >= 1000
		? `${testTimeText(first.fromMs)} to ${testTimeText(first.toMs ?? 0)}`
		: briefTime(totalMs);
}
