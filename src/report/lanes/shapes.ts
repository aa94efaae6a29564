/** The axis and the bars of a timeline, which the report and the studio both draw. Their places are shares of the width, so they fit any. */
import {clamp} from 'es-toolkit/math';
import {testTimeText} from '../../engines/readings/faults/fault-words.ts';
import type {TimelineLane} from '../../outcome/lane.schema.ts';
import {px} from '../drawing/svg.ts';
import type {Shape} from '../picture/shapes.ts';
import {type TimeAxis, listTicksMs} from './scale.ts';

const LANE_HEIGHT = 18;

const placeOf = (atMs: number, {beginMs, endMs}: TimeAxis): number =>
	100 * clamp((atMs - beginMs) / (endMs - beginMs), 0, 1);

const percent = (share: number): string => `${px(share)}%`;

export const axisShapes = (axis: TimeAxis): readonly Shape[] =>
	listTicksMs(axis).map(atMs => ({
		tag: 'text',
		attributes: {
			x: percent(placeOf(atMs, axis)),
			y: LANE_HEIGHT - 5,
			'text-anchor': atMs === axis.beginMs ? 'start' : 'middle',
		},
		text: testTimeText(atMs),
	}));

/** Even the briefest span gets this share of the width. */
const BAR_PERCENT_MIN = 0.6;

/** What has no end reaches to `untilMs`, and gets an arrow there. */
export function laneShapes(
	{kind, spans}: TimelineLane,
	axis: TimeAxis,
	untilMs = axis.endMs,
): readonly Shape[] {
	const bar = (fromMs: number, toMs: number, look: string): Shape => ({
		tag: 'rect',
		attributes: {
			class: look,
			x: percent(placeOf(fromMs, axis)),
			width: percent(Math.max(BAR_PERCENT_MIN, placeOf(toMs, axis) - placeOf(fromMs, axis))),
			y: 3,
			height: LANE_HEIGHT - 6,
		},
	});
	const arrow: Shape = {
		tag: 'svg',
		attributes: {x: percent(placeOf(untilMs, axis))},
		children: [{tag: 'path', attributes: {class: kind, d: 'M0 1l8 8l-8 8z'}}],
	};
	return [
		...listTicksMs(axis).map(atMs => uprightLine('grid', atMs, axis)),
		...spans.flatMap(({fromMs, toMs, atMostMs}) => [
			...(atMostMs === undefined ? [] : [bar(fromMs, atMostMs, `${kind} slowest`)]),
			bar(fromMs, toMs ?? untilMs, kind),
			...(toMs === null ? [arrow] : []),
		]),
	];
}

export function uprightLine(look: string, atMs: number, axis: TimeAxis): Shape {
	const x = percent(placeOf(atMs, axis));
	return {tag: 'line', attributes: {class: look, x1: x, x2: x, y1: 0, y2: LANE_HEIGHT}};
}
