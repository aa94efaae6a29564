/** A timeline of bars in a document: a picture in a page, and the terminal's lines elsewhere. */
import type {TimelineLane} from '../../outcome/lane.schema.ts';
import type {Drawing} from '../document/document.types.ts';
import {shapes} from '../drawing/topology.ts';
import {markup, type Markup} from '../markup.ts';
import type {Shape} from '../picture/shapes.ts';
import {screenOf} from '../screen/lines.ts';
import {axisOf, describeTimes} from './scale.ts';
import {axisShapes, laneShapes} from './shapes.ts';
import {laneLines} from './terminal.ts';

export function lanesBlock(lanes: readonly TimelineLane[]): Drawing | null {
	return lanes.length === 0
		? null
		: {
				kind: 'drawing',
				markup: drawLanes(lanes),
				lines: laneLines([{lanes}], screenOf({width: 80, colour: false})),
			};
}

const drawTrack = (all: readonly Shape[]): Markup =>
	markup`<svg aria-hidden="true">${shapes(all)}</svg>`;

function drawLanes(lanes: readonly TimelineLane[]): Markup {
	const axis = axisOf(lanes);
	const rows = lanes.map(
		lane =>
			markup`<div class="lane"><span class="lane-label">${lane.label}</span> <span class="lane-times">${describeTimes(lane)}</span>${drawTrack(laneShapes(lane, axis))}</div>`,
	);
	return markup`<figure class="lanes"><div class="lane">${drawTrack(axisShapes(axis))}</div>${rows}</figure>`;
}
