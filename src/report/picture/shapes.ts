/** The parts of a picture as SVG elements in plain data, which the report writes as text and the studio gives to Preact. */
import {px, shortenLabel} from '../drawing/svg.ts';
import {ICON_ELEMENTS} from './icon-elements.ts';
import {pointAlong} from './lines.ts';
import {shortNames} from './names.ts';
import type {
	DeviceBox,
	Icon,
	LegendEntry,
	PictureLine,
	Link,
	PictureLayout,
	Point,
	Rectangle,
	Risk,
} from './picture.types.ts';
import {ICON, LETTER_SIZE, lettersWidth, NAME_CHARACTER_WIDTH, usersWidth} from './units.ts';

export type Shape = {
	readonly tag: 'rect' | 'text' | 'polyline' | 'circle' | 'ellipse' | 'line' | 'path' | 'g' | 'svg';
	readonly attributes: Readonly<Record<string, string | number>>;
	readonly text?: string;
	readonly children?: readonly Shape[];
};

/** Sites and groups, beneath everything else. */
export function groundShapes({sites, groups}: PictureLayout): readonly Shape[] {
	return [
		...sites.map(site => rectangle('site', site, 8)),
		...groups.map(group =>
			rectangle(group.kind === 'array' ? 'chassis' : 'switch-group', group, 6),
		),
	];
}

export const busShape = (bus: PictureLayout['buses'][number]): Shape => polyline(bus, bus.points);

/** The height of a cylinder's lid. A storage box is this much taller, and its text this much lower. */
export const LID_HEIGHT = 10;

/** Storage is a cylinder, as in every network diagram. */
export function outlineShapes(
	box: Rectangle & Pick<DeviceBox, 'isStorage'>,
	rx: number,
): readonly Shape[] {
	const outline = rectangle('box', box, rx);
	if (!box.isStorage) {
		return [outline];
	}
	const [radius, ry] = [px(box.width / 2), 6];
	return [
		{...outline, attributes: {...outline.attributes, class: 'box storage', rx: radius, ry}},
		{
			tag: 'path',
			attributes: {
				class: 'lid',
				d: `M${px(box.x)} ${px(box.y + ry)}a${radius} ${ry} 0 0 0 ${px(box.width)} 0`,
			},
		},
	];
}

/** What is left of a box for its text. */
export function textArea(
	box: Rectangle & Pick<DeviceBox, 'isStorage' | 'risks' | 'users'>,
): Rectangle {
	const [left, top] = [lettersWidth(box), box.isStorage ? LID_HEIGHT : 0];
	const width = box.width - left - usersWidth(box);
	return {x: box.x + left, y: box.y + top, width, height: box.height - top};
}

/** Draws the users in a compartment of the box at which they come in. A guess has a question mark. */
export function usersShapes(box: Rectangle & Pick<DeviceBox, 'users'>): readonly Shape[] {
	if (box.users === null) {
		return [];
	}
	const left = box.x + box.width - usersWidth(box);
	const [x, y] = [left + usersWidth(box) / 2 - 1, box.y + box.height / 2];
	return [
		{
			tag: 'path',
			attributes: {class: 'users-edge', d: `M${px(left)} ${px(box.y + 6)}v${px(box.height - 12)}`},
		},
		iconShape('users', {x: x - ICON.size / 2, y: y - ICON.size}),
		textShape('users-name', {x, y: y + 12}, box.users === 'stated' ? 'users' : 'users?'),
	];
}

/** What `usersShapes` shows, for a tooltip or a screen reader. */
export const usersText = ({users}: Pick<DeviceBox, 'users'>): string | undefined =>
	users === null
		? undefined
		: `users ${users === 'stated' ? 'come' : 'are assumed to come'} in here`;

/** The side of the square on which the icons are drawn. */
const ICON_GRID = 24;

/** Returns an icon with its top left corner at the point. */
export function iconShape(icon: Icon, {x, y}: Point, size: number = ICON.size): Shape {
	return {
		tag: 'g',
		attributes: {
			class: 'part-icon',
			'data-icon': icon,
			transform: `translate(${px(x)} ${px(y)}) scale(${px(size / ICON_GRID)})`,
		},
		children: ICON_ELEMENTS[icon].map(([tag, attributes]) => ({tag, attributes})),
	};
}

/** The first line of a box in the report: its icon and its name, centred, and its users beside them. A cut name still differs from the other `names`. */
export function nameShapes(box: Rectangle & DeviceBox, names: readonly string[]): readonly Shape[] {
	const {x, y, width} = textArea(box);
	const name = shortNames(names, Math.floor((width - ICON.room) / NAME_CHARACTER_WIDTH))(box.name);
	const left = x + (width - ICON.room - name.length * NAME_CHARACTER_WIDTH) / 2;
	return [
		iconShape(box.icon, {x: left, y: y + 5}),
		textShape('device-name', {x: left + ICON.room, y: y + 18}, name),
		...usersShapes(box),
	];
}

/** The letters of the feeds and shared risks that each box and cable depends on. */
export function letterShapes({boxes, lines, risks}: PictureLayout): readonly Shape[] {
	return [
		...boxes.flatMap(({x, y, isStorage, risks: boxRisks}) =>
			boxRisks.flatMap((risk, index) =>
				letter(risk, {
					x: x + 12 + Math.floor(index / 2) * LETTER_SIZE,
					y: y + 13 + (index % 2) * LETTER_SIZE + (isStorage ? LID_HEIGHT : 0),
				}),
			),
		),
		...risks.flatMap(risk =>
			lines
				.filter(({cables}) => cables.some(({id}) => risk.cables.includes(id)))
				.flatMap(line => letter(risk, pointAlong(line.unsharedPoints, 0.3))),
		),
	];
}

export function riskShapes(risk: PictureLayout['risks'][number]): readonly Shape[] {
	const {x, y, width, height, title} = risk;
	return [
		rectangle('box', risk, height / 2),
		...letter(risk, {x: x + 14, y: y + height / 2}),
		iconShape(risk.icon, {x: x + 26, y: y + 6}, 14),
		textShape(
			'risk-name',
			{x: x + 45, y: y + 17},
			shortenLabel(title, Math.floor((width - 56) / 6.4)),
		),
	];
}

function letter(risk: Risk, {x, y}: Point): readonly Shape[] {
	return [
		{tag: 'circle', attributes: {class: 'letter', cx: px(x), cy: px(y), r: 7.5}},
		textShape('letter-name', {x, y: y + 4}, risk.letter),
	];
}

function polyline({overlay, isBond, network}: Link, points: readonly Point[]): Shape {
	const kind = overlay === null ? 'wire' : 'arc';
	return {
		tag: 'polyline',
		attributes: {...coloured(isBond ? `${kind} bond` : kind, network), points: pointsText(points)},
	};
}

/** A line's own part in its network's colour, with a dot where it branches off a bus. */
export function lineShapes(drawn: PictureLine): readonly Shape[] {
	const {bus, network, isBond} = drawn;
	const [branch] = drawn.unsharedPoints;
	const line = polyline(drawn, drawn.unsharedPoints);
	return bus === null || branch === undefined
		? [line]
		: [
				line,
				{
					tag: 'circle',
					attributes: {
						...coloured('branch', network),
						cx: px(branch.x),
						cy: px(branch.y),
						r: isBond ? 4 : 3,
					},
				},
			];
}

/** Written over the lines. */
export function labelShapes({sites, groups, labels}: PictureLayout): readonly Shape[] {
	return [
		...sites.map(({x, y, width, title}) =>
			textShape(
				'site-name',
				{x: x + 10, y: y + 17},
				shortenLabel(title, Math.floor((width - 16) / 6.6)),
			),
		),
		...groups.map(({x, y, width, title}) =>
			textShape(
				'group-name',
				{x: x + width / 2, y: y + 14},
				shortenLabel(title, Math.floor(width / 6.4)),
			),
		),
		...labels.map(({x, y, text: words, network}): Shape => ({
			tag: 'text',
			attributes: {...coloured('cable-label', network), x: px(x), y: px(y)},
			text: words,
		})),
	];
}

/** Returns the sample line for an SVG of 26 by 8 pixels beside the entry's name. */
export function swatchShape(entry: LegendEntry): Shape {
	return {
		tag: 'polyline',
		attributes: {
			class: `${entry.isTunnel ? 'arc' : 'wire'} ${colourClass(entry)}`,
			points: '0,4 26,4',
		},
	};
}

/** `Ceph (10.3.0.0/24), 25G`. */
export function legendText({name, subnets, label}: LegendEntry): string {
	const others = subnets.filter(subnet => subnet !== name);
	const named = others.length === 0 || others.length > 2 ? name : `${name} (${others.join(', ')})`;
	return label === undefined ? named : `${named}, ${label}`;
}

export function rectangle(className: string, {x, y, width, height}: Rectangle, rx: number): Shape {
	return {
		tag: 'rect',
		attributes: {class: className, x: px(x), y: px(y), width: px(width), height: px(height), rx},
	};
}

export function textShape(className: string, {x, y}: Point, words: string): Shape {
	return {tag: 'text', attributes: {class: className, x: px(x), y: px(y)}, text: words};
}

export const pointsText = (points: readonly Point[]): string =>
	points.map(({x, y}) => `${px(x)},${px(y)}`).join(' ');

/** The studio filters by `data-network`. */
function coloured(className: string, entry: LegendEntry | null): Shape['attributes'] {
	return entry === null
		? {class: className}
		: {class: `${className} ${colourClass(entry)}`, 'data-network': entry.index};
}

const colourClass = ({colour}: LegendEntry): string => `net${colour}`;
