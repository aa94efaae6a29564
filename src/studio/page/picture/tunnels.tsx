/** An overlay's tunnels, which are one button. */
import type {PathMark} from '../../play/path-marks.ts';
import type {Network, Overlay} from '../../../model/network/network.types.ts';
import {busShape, lineShapes, pointsText} from '../../../report/picture/shapes.ts';
import type {PictureLine} from '../../../report/picture/picture.types.ts';
import {listTunnelCables} from '../../play/tunnel-cables.ts';
import type {Scene} from '../../play/scene.ts';
import {wordsOfMark} from '../../story/card.ts';
import {type DrawnDesign, mode, scene} from '../store.ts';
import {isSelected, select} from '../visitor-actions.ts';
import {buttonProps} from './button.ts';
import {Shapes} from './shapes.tsx';

type Props = {readonly overlay: Overlay; readonly drawn: DrawnDesign};

export function TunnelButton({overlay, drawn: {network, plan}}: Props) {
	const part = {kind: 'tunnel', id: overlay.id} as const;
	const now = mode.value === 'break' ? scene.value : null;
	const buses = plan.buses.filter(bus => bus.overlay === overlay.id);
	const lines = plan.lines.filter(
		line => line.overlay === overlay.id && line.unsharedPoints.length > 0,
	);
	const isDown = (index: number): boolean => now?.moment.tunnels[index] === 'down';
	const slowed = listTunnelCables(network, overlay).filter(({cables}) =>
		cables.some(id => isSlowed(now?.marks.cables.get(id))),
	);
	const lookOf = ({tunnels, from, to}: PictureLine): string =>
		tunnels.every(isDown)
			? 'down'
			: slowed.some(own => own.from === from && own.to === to)
				? 'worse'
				: '';
	const {look, words} = describeTunnels(network, overlay, now);
	return (
		<g
			class={`tunnels ${look} ${isSelected(part) ? 'chosen' : ''}`}
			aria-label={`tunnel ${overlay.id}${now === null ? '' : `: ${words.join(', ') || 'works'}`}`}
			{...buttonProps(() => select(part))}
		>
			{[...buses.map(({points}) => points), ...lines.map(line => line.unsharedPoints)].map(
				(points, index) => (
					<g key={index}>
						<polyline class="hit" points={pointsText(points)} />
						<polyline class="halo" points={pointsText(points)} />
					</g>
				),
			)}
			<Shapes of={buses.map(busShape)} />
			{lines.map((line, index) => (
				<g key={index} class={`tunnel ${lookOf(line)}`}>
					<Shapes of={lineShapes(line)} />
				</g>
			))}
		</g>
	);
}

/** The tunnels of a mesh share one line, so words say which of them are down. */
export function describeTunnels({overlays}: Network, overlay: Overlay, now: Scene | null) {
	const all = overlays.flatMap(({tunnels}) => tunnels);
	const down = overlay.tunnels.filter(
		tunnel => now?.moment.tunnels[all.indexOf(tunnel)] === 'down',
	);
	if (down.length > 0 && down.length === overlay.tunnels.length) {
		return {look: 'down', words: ['down']};
	}
	const mark = now?.marks.tunnels.get(overlay.id);
	const lost = down.length === 0 ? [] : [`${down.length} of ${overlay.tunnels.length} down`];
	return {look: isSlowed(mark) ? 'worse' : '', words: [...lost, ...wordsOfMark(mark)]};
}

const isSlowed = (mark: PathMark | undefined): boolean => (mark?.slowed.length ?? 0) > 0;
