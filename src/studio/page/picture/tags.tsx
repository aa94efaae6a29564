/** Words on the picture: what a fault does to a cable or a tunnel, and who holds each floating address. */
import {maxBy} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import {maxOf, minOf} from '../../../core/lists.ts';
import {ADDRESS_HEIGHT} from '../../play/layout.ts';
import {px, shortenLabel} from '../../../report/drawing/svg.ts';
import {middleOf, pointAlong} from '../../../report/picture/lines.ts';
import type {Point} from '../../../report/picture/picture.types.ts';
import type {Scene} from '../../play/scene.ts';
import {lookOfCable, wordsOfMark} from '../../story/card.ts';
import {type DrawnDesign, scene} from '../store.ts';
import {zoom} from './shapes.tsx';
import {describeTunnels} from './tunnels.tsx';

/** `at` is its middle. */
type Tag = {readonly at: Point; readonly words: readonly string[]; readonly look: string};

const LINE_HEIGHT = 14;
const LETTER_WIDTH = 6.8;
/** In a smaller picture, a tag keeps the size that it has at this scale. */
const SCALE_MIN = 0.8;

export function Tags({drawn}: {readonly drawn: DrawnDesign}) {
	const now = scene.value;
	const size = Math.max(1, SCALE_MIN / (drawn.scale * zoom.value));
	const draw = (tag: Tag, index: number) => (
		<TagShape key={index} {...tag} size={size} drawn={drawn} />
	);
	return (
		now && (
			<>
				<g aria-hidden="true">{[...cableTags(drawn, now), ...tunnelTags(drawn, now)].map(draw)}</g>
				{addressTags(drawn, now).map(({label, ...tag}) => (
					<g key={label} role="img" aria-label={label}>
						<TagShape {...tag} size={1} drawn={drawn} />
					</g>
				))}
			</>
		)
	);
}

type TagProps = Tag & {readonly size: number; readonly drawn: DrawnDesign};

function TagShape({at, words, look, size, drawn: {plan}}: TagProps) {
	const width = 10 + LETTER_WIDTH * maxOf(words.map(({length}) => length));
	const height = 4 + LINE_HEIGHT * words.length;
	const half = (size * width) / 2;
	const x = Math.max(plan.view.x + half, Math.min(at.x, plan.view.x + plan.view.width - half));
	return (
		<g class={`path-tag ${look}`} transform={`translate(${px(x)} ${px(at.y)}) scale(${px(size)})`}>
			<rect x={-width / 2} y={-height / 2} width={width} height={height} rx={5} />
			{words.map((text, index) => (
				<text key={text} y={LINE_HEIGHT * (index + 1) - height / 2 - 1} text-anchor="middle">
					{text}
				</text>
			))}
		</g>
	);
}

/** A switch that blocks multicast has one tag, instead of one on each of its cables. */
function cableTags({network, plan}: DrawnDesign, now: Scene): readonly Tag[] {
	const ofCables = network.cables.flatMap((cable, index) => {
		const [line, mark] = [plan.cables.get(cable.id), now.marks.cables.get(cable.id)];
		const look = lookOfCable(now, cable, index);
		const isTold = [cable.a, cable.b].some(({device}) => now.marks.blocking.includes(device));
		const words = isTold ? (mark?.slowed ?? []) : wordsOfMark(mark);
		return line && words.length > 0 && (look === 'worse' || look === 'no-multicast')
			? {at: middleOf(line.unsharedPoints), words, look}
			: [];
	});
	const ofDevices = now.marks.blocking.flatMap(id => {
		const box = plan.devices.get(id);
		return box
			? {
					at: {x: box.x + box.width / 2, y: box.y + box.height + 3},
					words: ['no multicast'],
					look: 'no-multicast',
				}
			: [];
	});
	return [...ofCables, ...ofDevices];
}

const lengthOf = (points: readonly Point[]): number =>
	Math.hypot(
		(points.at(-1)?.x ?? 0) - (points[0]?.x ?? 0),
		(points.at(-1)?.y ?? 0) - (points[0]?.y ?? 0),
	);

/** The places along a tunnel that its tag may have, the best first. */
const TAG_SHARES = [0.5, 0.65, 0.35, 0.8, 0.2];
const ROOM_ENOUGH = 140;

const tunnelTags = ({network, plan}: DrawnDesign, now: Scene): readonly Tag[] =>
	network.overlays.flatMap(overlay => {
		const {look, words} = describeTunnels(network, overlay, now);
		const stretches = [...plan.buses, ...plan.lines].filter(line => line.overlay === overlay.id);
		const {points = []} = maxBy(stretches, stretch => lengthOf(stretch.points)) ?? {};
		if (points.length === 0 || words.length === 0) {
			return [];
		}
		// The tag keeps away from the marks on cables, which may cross the tunnel.
		const marks = network.cables.flatMap(({id}, index) => {
			const line = plan.cables.get(id);
			return line && now.moment.cables[index] !== 'up' ? middleOf(line.unsharedPoints) : [];
		});
		const roomAt = (place: Point): number =>
			minOf(
				marks.map(mark => lengthOf([mark, place])),
				ROOM_ENOUGH,
			);
		const at =
			maxBy(
				TAG_SHARES.map(share => pointAlong(points, share)),
				roomAt,
			) ?? middleOf(points);
		return {
			at,
			words: [`${overlay.id}: ${words[0] ?? ''}`, ...words.slice(1)],
			look: look || 'no-multicast',
		};
	});

const addressTags = ({plan}: DrawnDesign, now: Scene) =>
	[...groupBy(now.addresses, ({at}) => at)].flatMap(([server, held]) => {
		const box = plan.devices.get(server);
		const names = held.map(({name}) => name).join(', ');
		const isTwice = held.some(address => address.isTwice);
		return box
			? {
					at: {x: box.x + box.width / 2, y: box.y + box.height - ADDRESS_HEIGHT / 2 - 4},
					words: [shortenLabel(`IP ${names}`, Math.floor((box.width - 20) / LETTER_WIDTH))],
					look: isTwice ? 'down' : 'address',
					label: `address ${names}: held by ${server}${isTwice ? ', and by another' : ''}`,
				}
			: [];
	});
