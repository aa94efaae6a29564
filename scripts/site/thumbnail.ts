/** A small picture of a network as an SVG file, for the start page and the list of examples. Each box has only its icon and name. */
import type {Network} from '../../src/model/network/network.types.ts';
import {px} from '../../src/report/drawing/svg.ts';
import {shapes} from '../../src/report/drawing/topology.ts';
import {type Markup, markup} from '../../src/report/markup.ts';
import {COLOURS} from '../../src/report/page/colours.ts';
import {pictureOf} from '../../src/report/picture/layout.ts';
import type {PictureLayout} from '../../src/report/picture/picture.types.ts';
import {
	busShape,
	groundShapes,
	iconShape,
	lineShapes,
	outlineShapes,
	textShape,
	textArea,
} from '../../src/report/picture/shapes.ts';
import {isMember} from '../../src/report/picture/sides.ts';
import {PICTURE_STYLE} from '../../src/report/picture/style.ts';

/** Equal nodes are folded to stay within this width. */
const WIDTH_MAX = 700;
const BOX = {width: 124, height: 44};
/** Folded nodes are drawn as a stack of boxes. */
const STACK_OFFSETS = [10, 5, 0];
/** The room for a picture on a card of the start page, and the size that its names should have there. */
const CARD = {width: 296, height: 176, namePx: 13};
/** The mean width of a letter, and the room for the icon, in units of the font's size. */
const EM = {letter: 0.56, icon: 1.3};

/** In the list of examples the file is shown too small for names, and each box has a large icon instead. */
const STYLE = `${COLOURS}${PICTURE_STYLE}
text { font-family: Arial, "Liberation Sans", sans-serif; font-weight: 600; fill: var(--ink); }
.box { fill: var(--box); stroke: var(--soft); stroke-width: 1.6; } .wire, .arc { stroke-width: 2.6; }
.switch .box { fill: var(--p1); }
.running .box { fill: var(--p0); stroke: var(--pass); } .down .box { fill: var(--p4); stroke: var(--fail); }
.unnamed { display: none; }
@media (max-width: 200px) { .named { display: none; } .unnamed { display: inline; } .box { stroke-width: 4; } .wire, .arc { stroke-width: 5; } }`;

export function thumbnailOf(network: Network, {isOutage = false} = {}): string {
	const picture = pictureOf(network, {
		detail: 'overview',
		width: WIDTH_MAX,
		boxWidth: BOX.width,
		boxHeight: () => BOX.height,
		labelOf: () => '',
		hidesRisks: true,
	});
	const {x, y, width, height} = picture.view;
	const fontPx = CARD.namePx / Math.min(CARD.width / width, CARD.height / height);
	const beneath = shapes([
		...groundShapes(picture),
		...picture.buses.map(busShape),
		...picture.lines.filter(({unsharedPoints}) => unsharedPoints.length > 0).flatMap(lineShapes),
	]);
	const boxes = picture.boxes.map(box => {
		const [device] = box.devices;
		const nodeClass = isOutage ? 'down' : 'running';
		const stack = (box.devices.length === 1 ? [0] : STACK_OFFSETS).flatMap(offset =>
			outlineShapes({...box, x: box.x + offset, y: box.y + offset}, 6),
		);
		return markup`<g class="${isMember(device) ? nodeClass : device.kind}">${shapes(stack)}${label(box, fontPx)}${largeIcon(box)}</g>`;
	});
	const body = markup`${beneath}${boxes}`.markup;
	const viewBox = [x, y, width, height].map(px).join(' ');
	return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="${viewBox}"><style>${STYLE}</style>${body}</svg>`;
}

function label(box: PictureLayout['boxes'][number], wantedPx: number): Markup {
	const {x, y, width, height} = textArea(box);
	const name = box.icon === 'switch' && !box.name.includes('sw') ? `switch ${box.name}` : box.name;
	const widthEm = EM.icon + name.length * EM.letter;
	const fontPx = Math.min(wantedPx, (width - 6) / widthEm);
	const [left, middle] = [x + (width - widthEm * fontPx) / 2, y + height / 2];
	return markup`<g class="named" font-size="${px(fontPx)}">${shapes([
		iconShape(box.icon, {x: left, y: middle - fontPx * 0.55}, fontPx * 1.1),
		textShape('name', {x: left + EM.icon * fontPx, y: middle + fontPx * 0.35}, name),
	])}</g>`;
}

function largeIcon(box: PictureLayout['boxes'][number]): Markup {
	const {x, y, width, height} = textArea(box);
	const size = height - 10;
	const icon = iconShape(box.icon, {x: x + (width - size) / 2, y: y + (height - size) / 2}, size);
	return markup`<g class="unnamed">${shapes([icon])}</g>`;
}
