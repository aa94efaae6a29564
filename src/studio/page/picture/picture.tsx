/** The running cluster. Every device, cable and tunnel is a button that says what it is and how it is. */
import {useLayoutEffect, useRef} from 'preact/hooks';
import {px} from '../../../report/drawing/svg.ts';
import {chosen} from '../visitor-actions.ts';
import {isBusy, mode, room, scene, stage, type DrawnDesign} from '../store.ts';
import {CableButton} from './cable.tsx';
import {DeviceButton} from './device.tsx';
import {GuestChips} from './guest-chips.tsx';
import {Risks} from './risks.tsx';
import {Tags} from './tags.tsx';
import {TunnelButton} from './tunnels.tsx';
import {Token} from './token.tsx';
import {WiringHandles} from './wiring.tsx';
import {busShape, groundShapes, labelShapes} from '../../../report/picture/shapes.ts';
import {Shapes, ViewControls, zoom} from './shapes.tsx';

const PADDING_PX = 12;
/** The size is rounded to this step, so that not every pixel lays the picture out again. */
const STEP_PX = 8;

export function ClusterPicture() {
	const place = useRef<HTMLDivElement>(null);
	useLayoutEffect(() => {
		// The outer box: scroll bars come and go with the picture's size, and must not change it.
		const observer = new ResizeObserver(([entry]) => entry && measure(entry.target));
		if (place.current !== null) {
			observer.observe(place.current);
		}
		return () => observer.disconnect();
	}, []);
	const drawn = stage.value;
	return (
		<>
			<div
				ref={place}
				class="picture"
				aria-busy={isBusy.value && mode.value === 'break'}
				onClick={deselect}
			>
				{drawn !== null && <Drawing drawn={drawn} />}
			</div>
			<ViewControls legend={drawn?.plan.legend ?? []} />
		</>
	);
}

function measure(place: Element): void {
	const inner = (size: number): number => Math.floor((size - 2 * PADDING_PX) / STEP_PX) * STEP_PX;
	const box = place.getBoundingClientRect();
	const width = inner(box.width);
	// At this width the style sheets let the page scroll, so the picture may be as tall as it needs.
	const height = matchMedia('(max-width: 56rem)').matches ? Infinity : inner(box.height);
	if (width !== room.value.width || height !== room.value.height) {
		room.value = {width, height};
	}
}

function deselect({target}: MouseEvent): void {
	if (target instanceof Element && target.closest('[role="button"], .wiring') === null) {
		chosen.value = null;
	}
}

function Drawing({drawn}: {readonly drawn: DrawnDesign}) {
	const {network, plan} = drawn;
	const {x, y, width, height} = plan.view;
	const scale = drawn.scale * zoom.value;
	const isBuilding = mode.value === 'build';
	return (
		<svg
			viewBox={[x, y, width, height].map(px).join(' ')}
			width={Math.floor(width * scale)}
			height={Math.floor(height * scale)}
			role="group"
			aria-label={network.title}
		>
			<Ground {...drawn} />
			{network.overlays.map(overlay => (
				<TunnelButton key={overlay.id} overlay={overlay} drawn={drawn} />
			))}
			{network.cables.map((cable, index) => (
				<CableButton key={cable.id} cable={cable} index={index} drawn={drawn} />
			))}
			<g aria-hidden="true" pointer-events="none">
				<Shapes of={labelShapes(plan)} />
			</g>
			{!isBuilding && <Token drawn={drawn} />}
			{network.devices.map(device => (
				<DeviceButton key={device.id} device={device} drawn={drawn} />
			))}
			<Risks drawn={drawn} />
			<GuestChips drawn={drawn} />
			{isBuilding ? <WiringHandles drawn={drawn} /> : <Tags drawn={drawn} />}
		</svg>
	);
}

/** Sites and the buses of cables, which nobody clicks. */
function Ground({network, plan}: DrawnDesign) {
	const {devices = []} = (mode.value === 'break' ? scene.value?.moment : null) ?? {};
	const isOff = (device: string): boolean =>
		devices[network.devices.findIndex(({id}) => id === device)] === 'down';
	return (
		<g aria-hidden="true">
			<Shapes of={groundShapes(plan)} />
			{plan.buses
				.filter(({overlay}) => overlay === null)
				.map((bus, index) => (
					<g key={`bus ${index}`} class={isOff(bus.from) ? 'dark' : ''}>
						<Shapes of={[busShape(bus)]} />
					</g>
				))}
		</g>
	);
}
