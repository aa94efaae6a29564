/** The picture of the design as the report shows it, with a marker on each single point of failure. */
import type {Network} from '../../model/network/network.types.ts';
import {type Markup, markup} from '../markup.ts';
import type {WeakPoints} from '../weak-points.ts';
import {pictureOf} from '../picture/layout.ts';
import {middleOf} from '../picture/lines.ts';
import type {PictureLayout, PictureLine, Point, Rectangle} from '../picture/picture.types.ts';
import {
	busShape,
	groundShapes,
	labelShapes,
	letterShapes,
	lineShapes,
	nameShapes,
	outlineShapes,
	riskShapes,
	type Shape,
	textShape,
	textArea,
	usersText,
} from '../picture/shapes.ts';
import {SMALL_CHARACTER_WIDTH} from '../picture/units.ts';
import {px, SHEET_WIDTH, shortenLabel, svg} from './svg.ts';

export function overviewOf(network: Network, weak: WeakPoints): PictureLayout {
	const marked = new Set([
		...weak,
		...network.devices.filter(({id}) => weak.has(`device:${id}`)).map(({id}) => id),
		...network.cables
			.filter(({id}) => weak.has(`cable:${id}`))
			.flatMap(({a, b}) => [a.device, b.device]),
	]);
	return pictureOf(network, {detail: 'overview', width: SHEET_WIDTH, marked});
}

export function topologyDrawing(
	network: Network,
	picture: PictureLayout,
	weak: WeakPoints,
): Markup {
	const label = `Topology of ${network.title}: ${network.devices.length} devices, ${network.cables.length} cables, ${network.overlays.length} overlays`;
	const weakFrames = [
		...picture.sites.filter(({id}) => weak.has(`site:${id}`)),
		...picture.groups.filter(({id}) => weak.has(id)),
	];
	const names = picture.boxes.map(({name}) => name);
	return svg({...picture.view, label, className: 'topology'}, [
		shapes([...groundShapes(picture), ...picture.buses.map(busShape)]),
		...picture.lines
			.filter(line => line.unsharedPoints.length > 0)
			.map(line => link(line, weak, picture)),
		shapes(labelShapes(picture)),
		...picture.boxes.map(box => deviceBox(box, weak, names)),
		shapes(letterShapes(picture)),
		...picture.risks.map(risk =>
			markedBox(
				{
					...risk,
					className: 'risk-box',
					isWeak: weak.has(risk.id),
					data: markup`data-risk="${risk.id}"`,
				},
				riskShapes(risk),
			),
		),
		...weakFrames.map(({x, y, width}) => weakMarker({x: x + width - 4, y: y + 2})),
	]);
}

export function shapes(list: readonly Shape[]): Markup {
	return markup`${list.map(({tag, attributes, text: words, children}) => markup`<${tag}${Object.entries(attributes).map(([name, value]) => markup` ${name}="${value}"`)}>${children === undefined ? (words ?? null) : shapes(children)}</${tag}>`)}`;
}

function deviceBox(
	box: PictureLayout['boxes'][number],
	weak: WeakPoints,
	names: readonly string[],
): Markup {
	const {id, x, y, details, devices} = box;
	const inner = textArea(box);
	const [{kind}] = devices;
	const centre = inner.x + inner.width / 2;
	const stack = (devices.length === 1 ? [0] : [6, 3, 0]).flatMap(offset =>
		outlineShapes({...box, x: x + offset, y: y + offset}, kind === 'router' ? 20 : 4),
	);
	const titles = [...devices.map(({title}) => title), usersText(box) ?? []].flat();
	const words = [
		...nameShapes(box, names),
		...details.map((detail, index) =>
			textShape(
				'detail',
				{x: centre, y: inner.y + 33 + index * 14},
				shortenLabel(detail, Math.floor(inner.width / SMALL_CHARACTER_WIDTH)),
			),
		),
	];
	const data = markup`data-device="${devices.map(device => device.id).join(' ')}"`;
	return markedBox(
		{
			...box,
			className: `device ${kind}`,
			title: titles.join(', '),
			isWeak: weak.has(`device:${id}`),
			data,
		},
		[...stack, ...words],
	);
}

type Marked = Rectangle & {
	readonly className: string;
	readonly title: string;
	readonly isWeak: boolean;
	readonly data: Markup;
};

const markedBox = (
	{className, title, isWeak, data, x, y, width}: Marked,
	body: readonly Shape[],
): Markup =>
	markup`<g class="${className}${isWeak ? ' weak' : ''}" ${data}><title>${title}${isWeak ? ' (single point of failure)' : ''}</title>${shapes(body)}${isWeak ? weakMarker({x: x + width - 3, y: y + 1}) : null}</g>`;

function link(line: PictureLine, weak: WeakPoints, picture: PictureLayout): Markup {
	const {overlay, cables, from, to} = line;
	const isWeak =
		overlay === null
			? cables.some(({id}) => weak.has(`cable:${id}`))
			: weak.has(`overlay:${overlay}`);
	const body = markup`${shapes(lineShapes(line))}${isWeak ? weakMarker(clearOfSiteNames(middleOf(isStraight(line.unsharedPoints) ? line.unsharedPoints : line.unsharedPoints.slice(-2)), picture)) : null}`;
	const mark = isWeak ? ' weak' : '';
	return overlay === null
		? markup`<g class="cable${mark}"><title>${cables.map(({id, a, b}) => `${id}: ${a.device} ${a.port} – ${b.device} ${b.port}`).join('; ')}</title>${body}</g>`
		: markup`<g class="tunnel${mark}" data-overlay="${overlay}"><title>${overlay} between ${from} and ${to}</title>${body}</g>`;
}

/** The height of the strip at the top of a site's frame that holds its name. */
const SITE_NAME_HEIGHT = 26;

/** Moves a point in that strip up along its cable, to just above the frame. */
function clearOfSiteNames(point: Point, {sites}: PictureLayout): Point {
	const site = sites.find(
		({x, y, width}) =>
			point.x > x && point.x < x + width && point.y >= y && point.y < y + SITE_NAME_HEIGHT,
	);
	return site === undefined ? point : {x: point.x, y: site.y - 3};
}

const isStraight = (points: readonly Point[]): boolean => points.every(({x}) => x === points[0]?.x);

/** A small warning triangle around the point. */
export function weakMarker({x, y}: Point): Markup {
	return markup`<g class="marker" transform="translate(${px(x)} ${px(y)})"><path d="M0 -8l8 14h-16z"/><path class="sign" d="M0 -3v4.5m0 1.2v1.8"/></g>`;
}
