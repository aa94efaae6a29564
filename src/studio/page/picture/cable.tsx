import type {Point} from '../../../report/picture/picture.types.ts';
import type {Cable} from '../../../model/network/network.types.ts';
import {isDark} from '../../../report/replay.ts';
import {px} from '../../../report/drawing/svg.ts';
import {describeCableState, lookOfCable} from '../../story/card.ts';
import {isSelected, select} from '../visitor-actions.ts';
import {mode, scene, type DrawnDesign} from '../store.ts';
import {buttonProps} from './button.ts';
import {middleOf} from '../../../report/picture/lines.ts';
import {lineShapes, pointsText} from '../../../report/picture/shapes.ts';
import {Shapes} from './shapes.tsx';

type Props = {readonly cable: Cable; readonly index: number; readonly drawn: DrawnDesign};

export function CableButton({cable, index, drawn: {network, plan}}: Props) {
	const line = plan.cables.get(cable.id);
	const now = mode.value === 'build' ? null : scene.value;
	if (line === undefined) {
		return null;
	}
	const state = now === null ? 'up' : lookOfCable(now, cable, index);
	const dark = now !== null && isDark(network, now.moment, index) ? 'dark' : '';

	const points = pointsText(line.unsharedPoints);
	const {x, y} = middleOf(line.unsharedPoints);
	return (
		<g
			class={`cable ${state} ${dark} ${isSelected({kind: 'cable', id: cable.id}) ? 'chosen' : ''}`}
			aria-label={
				now === null ? `${cable.kind} ${cable.id}` : describeCableState(network, cable, now)
			}
			{...buttonProps(() => select({kind: 'cable', id: cable.id}))}
		>
			{/* A line that runs straight has no width, and would be no target for who explores by touch. */}
			<circle class="hit" cx={x} cy={y} r={12} />
			<title>{cable.id}</title>
			<polyline class="hit" points={points} />
			<polyline class="halo" points={points} />
			<Shapes of={lineShapes(line)} />
			{now !== null && <Mark state={state} isTagged={now.marks.cables.has(cable.id)} at={{x, y}} />}
		</g>
	);
}

type MarkProps = {
	readonly state: ReturnType<typeof lookOfCable>;
	/** Whether words on the cable say how it is impaired. */
	readonly isTagged: boolean;
	readonly at: Point;
};

function Mark({state, isTagged, at: {x, y}}: MarkProps) {
	const isCut = state === 'down' || state === 'one-way';
	return isCut || (state === 'worse' && !isTagged) ? (
		<g class="mark" transform={`translate(${px(x)} ${px(y)})`}>
			<circle r={11} />
			<path d={isCut ? 'M-4 -4l8 8m0 -8l-8 8' : 'M-5 0h10'} />
		</g>
	) : null;
}
