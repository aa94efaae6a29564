/**
 * Cabling by dragging. Each device has a dot from which a new cable is drawn, and the selected cable has two ends that can be plugged in
 * elsewhere. The same can be done in the properties, so that nobody has to drag.
 */
import {signal} from '@preact/signals';
import type {Cable} from '../../../model/network/network.types.ts';
import type {Point, Rectangle} from '../../../report/picture/picture.types.ts';
import {px} from '../../../report/drawing/svg.ts';
import {isSelected} from '../visitor-actions.ts';
import type {DrawnDesign} from '../store.ts';
import {edit} from '../work/editing.ts';
import {layCable} from '../work/cabling.ts';

/** What follows the pointer: the line from `from`, and what becomes of it at a device. */
type Drag = {readonly from: Point; readonly to: Point; readonly drop: (device: string) => void};

/** A shorter drag counts as a click on the dot. */
const DRAG_MIN = 8;

const drag = signal<Drag | null>(null);

export function WiringHandles({drawn}: {readonly drawn: DrawnDesign}) {
	const {network, plan} = drawn;
	const now = drag.value;
	return (
		<g class="wiring" aria-hidden="true">
			{network.devices.map(({id}) => {
				const box = plan.devices.get(id);
				return (
					box !== undefined && (
						<Handle
							key={`device ${id}`}
							drawn={drawn}
							at={{x: box.x + box.width, y: box.y + box.height / 2}}
							drop={other => layCable([id, other])}
						/>
					)
				);
			})}
			{network.cables
				.filter(({id}) => isSelected({kind: 'cable', id}))
				.flatMap(cable =>
					endsOf(cable, drawn).map(({end, at, far}) => (
						<Handle
							key={`cable ${cable.id} ${end}`}
							drawn={drawn}
							at={at}
							from={far}
							drop={to => void edit({kind: 'move-cable', cable: cable.id, end, to})}
						/>
					)),
				)}
			{now !== null && (
				<path
					class="drawn"
					d={`M${px(now.from.x)} ${px(now.from.y)}L${px(now.to.x)} ${px(now.to.y)}`}
				/>
			)}
		</g>
	);
}

type End = {readonly end: 0 | 1; readonly at: Point; readonly far: Point};

/** A line may be drawn from either end: the one that touches the device is the device's. */
function endsOf({id, a}: Cable, {plan}: DrawnDesign): readonly End[] {
	const points = plan.cables.get(id)?.unsharedPoints ?? [];
	const [first, last] = [points[0], points.at(-1)];
	const box = plan.devices.get(a.device);
	if (first === undefined || last === undefined || box === undefined) {
		return [];
	}
	const [atA, atB] = distance(first, box) <= distance(last, box) ? [first, last] : [last, first];
	return [
		{end: 0, at: atA, far: atB},
		{end: 1, at: atB, far: atA},
	];
}

function distance({x, y}: Point, box: Rectangle): number {
	return Math.hypot(
		Math.max(box.x - x, 0, x - box.x - box.width),
		Math.max(box.y - y, 0, y - box.y - box.height),
	);
}

type HandleProps = {
	readonly drawn: DrawnDesign;
	readonly at: Point;
	/** Where the line begins that is drawn while one drags; the handle itself if not given. */
	readonly from?: Point;
	readonly drop: Drag['drop'];
};

function Handle({drawn, at, from = at, drop}: HandleProps) {
	const follow = (event: PointerEvent): void => {
		const {currentTarget, clientX, clientY} = event;
		const matrix = (currentTarget as SVGGraphicsElement).getScreenCTM();
		if (matrix !== null) {
			const {x, y} = new DOMPoint(clientX, clientY).matrixTransform(matrix.inverse());
			drag.value = {from, to: {x, y}, drop};
		}
	};
	return (
		<circle
			class="handle"
			cx={at.x}
			cy={at.y}
			r={5.5}
			onPointerDown={event => {
				event.currentTarget.setPointerCapture(event.pointerId);
				follow(event);
			}}
			onPointerMove={event => {
				if (drag.value !== null) {
					follow(event);
				}
			}}
			onPointerUp={() => finish(drawn)}
			onPointerCancel={() => {
				drag.value = null;
			}}
		/>
	);
}

function finish({plan}: DrawnDesign): void {
	const done = drag.value;
	drag.value = null;
	if (done !== null) {
		const [device] = [...plan.devices].find(([, box]) => distance(done.to, box) === 0) ?? [];
		if (
			device !== undefined &&
			Math.hypot(done.to.x - done.from.x, done.to.y - done.from.y) > DRAG_MIN
		) {
			done.drop(device);
		}
	}
}
