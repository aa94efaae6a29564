/** The shapes that the studio's picture shares with the report's, and the controls of the view: filter and zoom. */
import {signal} from '@preact/signals';
import {h} from 'preact';
import type {LegendEntry} from '../../../report/picture/picture.types.ts';
import {legendText, type Shape, swatchShape} from '../../../report/picture/shapes.ts';
import {isNarrow} from '../../play/layout.ts';
import {hidesRisks, room, stage} from '../store.ts';
import {Button} from '../button.tsx';

const ZOOM = {step: 1.25, min: 0.4, max: 4};

export const zoom = signal(1);
/** The network that the filter shows. It is kept by name, so that the choice survives an edit of the design. */
const chosenNetwork = signal<string | null>(null);

export function Shapes({of}: {readonly of: readonly Shape[]}) {
	const chosen = chosenNetwork.value;
	const shown = stage.value?.plan.legend.find(({name}) => name === chosen)?.index;
	return (
		<>
			{of.map(({tag, attributes, text, children}) => {
				const isOut = shown !== undefined && (attributes['data-network'] ?? shown) !== shown;
				return h(
					tag,
					{...attributes, class: `${attributes['class'] ?? ''}${isOut ? ' filtered-out' : ''}`},
					children?.map(child => h(child.tag, child.attributes)) ?? text,
				);
			})}
		</>
	);
}

export function ViewControls({legend}: {readonly legend: readonly LegendEntry[]}) {
	const zoomBy = (factor: number): void => {
		zoom.value = Math.max(ZOOM.min, Math.min(ZOOM.max, zoom.value * factor));
	};
	return (
		<div class="view-controls" role="group" aria-label="Filter by network, and zoom">
			{legend.map(entry => (
				<Button
					key={entry.name}
					class="quiet"
					title="Show this network alone"
					aria-pressed={chosenNetwork.value === entry.name}
					onClick={() => {
						chosenNetwork.value = chosenNetwork.value === entry.name ? null : entry.name;
					}}
				>
					<svg width={26} height={8} aria-hidden="true">
						<Shapes of={[swatchShape(entry)]} />
					</svg>{' '}
					{legendText(isNarrow(room.value) ? {...entry, subnets: []} : entry)}
				</Button>
			))}
			{(hidesRisks.value || stage.value?.plan.risks.length !== 0) && stage.value !== null && (
				<Button
					class="quiet"
					aria-pressed={!hidesRisks.value}
					onClick={() => {
						hidesRisks.value = !hidesRisks.value;
					}}
				>
					Power and shared risks
				</Button>
			)}
			<div class="joined">
				<Button aria-label="Zoom out" data-repeats onClick={() => zoomBy(1 / ZOOM.step)}>
					−
				</Button>
				<Button onClick={zoomToFit}>Fit</Button>
				<Button aria-label="Zoom in" data-repeats onClick={() => zoomBy(ZOOM.step)}>
					+
				</Button>
			</div>
		</div>
	);
}

/** Shows the whole picture, also a large one that opens at a readable size and scrolls. */
function zoomToFit(): void {
	if (stage.value !== null) {
		const {
			plan: {view},
			scale,
		} = stage.value;
		zoom.value =
			Math.min(room.value.width / view.width, room.value.height / view.height, scale) / scale;
	}
}
