/** The what-if's timeline, whose lanes grow as the run goes on. A click on a lane goes back to that moment. */
import {maxOf, minOf} from '../../core/lists.ts';
import type {TimelineLane} from '../../outcome/lane.schema.ts';
import {axisBetween, describeTimes, type TimeAxis} from '../../report/lanes/scale.ts';
import {axisShapes, laneShapes, uprightLine} from '../../report/lanes/shapes.ts';
import {Button} from './button.tsx';
import {lab} from './live.ts';
import {Shapes} from './picture/shapes.tsx';
import {present} from './record.ts';
import {lookBack} from './simulation.ts';
import {nowMs, pastMs, shownSecond} from './store.ts';

/** The axis grows in steps of this length, so that the bars do not shrink all the time. */
const GROWTH_MS = 60_000;

export function Timeline() {
	const {lanes = [], isUnderWay = false} = present.value?.view ?? {};
	if (lanes.length === 0) {
		return null;
	}
	// Reading the time in whole seconds spares most frames a new drawing.
	const untilMs = pastMs.value === null ? 1000 * shownSecond.value : nowMs.peek();
	const spans = lanes.flatMap(lane => lane.spans);
	const firstMs = minOf(spans.map(({fromMs}) => fromMs));
	const lastMs = maxOf(
		spans.map(({fromMs, toMs, atMostMs}) => atMostMs ?? toMs ?? fromMs),
		isUnderWay ? untilMs : 0,
	);
	const axis = axisBetween(
		firstMs,
		firstMs + GROWTH_MS * Math.ceil((1.1 * (lastMs - firstMs) + 1) / GROWTH_MS),
	);
	return (
		<section class="lanes" aria-label="Timeline">
			<div class="lane">
				<svg aria-hidden="true">
					<Shapes of={axisShapes(axis)} />
				</svg>
			</div>
			{lanes.map((lane, index) => (
				<Lane key={index} lane={lane} axis={axis} untilMs={untilMs} />
			))}
		</section>
	);
}

type LaneProps = {readonly lane: TimelineLane; readonly axis: TimeAxis; readonly untilMs: number};

function Lane({lane, axis, untilMs}: LaneProps) {
	const cursor = pastMs.value === null ? [] : [uprightLine('cursor', pastMs.value, axis)];
	const latestMs = maxOf(lane.spans.map(({fromMs}) => fromMs));
	// A key, or a click beside the bars, goes to the lane's beginning.
	const goBack = ({target, clientX}: MouseEvent): void => {
		const track = (target as Element).closest('.lane > svg')?.getBoundingClientRect();
		if (track === undefined) {
			lookBack(lane.spans[0]?.fromMs ?? 0);
		} else {
			const share = (clientX - track.left) / track.width;
			lookBack(Math.round(axis.beginMs + share * (axis.endMs - axis.beginMs)));
		}
	};
	return (
		<Button class="lane" disabled={lab.value !== 'off'} onClick={goBack}>
			<span class="lane-label">{lane.label}</span>{' '}
			<span class="lane-times">{describeTimes(lane)}</span>
			<svg aria-hidden="true">
				<Shapes of={[...laneShapes(lane, axis, Math.max(untilMs, latestMs)), ...cursor]} />
			</svg>
		</Button>
	);
}
