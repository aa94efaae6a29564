/** How wide each box is, and on which level of the network it stands. */
import {groupBy} from '../../core/group-by.ts';
import type {Network, Site} from '../../model/network/network.types.ts';
import type {DeviceBox, Diagram, BoxGroup, PictureOptions} from './picture.types.ts';
import {isForwardingServer, isMember, cabledNeighboursIn} from './sides.ts';

/** Mean widths of a character, with a margin for fonts that are wider than Arial. */
export const NAME_CHARACTER_WIDTH = 7.6;
export const SMALL_CHARACTER_WIDTH = 5.9;
/** An icon before a name, and the room that it takes with its gap. */
export const ICON = {size: 16, room: 20} as const;
export const GROUP_PADDING = 8;
const SMALL_BOX_WIDTH = 92;
const BOX_GAP = 14;
/** Between switches: room for their cable and its label. */
const SWITCH_GAP = 64;

/** `outside`: a switch between the provider and the gateways. `lower`: switches below their servers. */
export const TIERS = {
	provider: 0,
	outside: 1,
	gateway: 2,
	core: 3,
	access: 4,
	server: 5,
	lower: 6,
} as const;

type Sized = DeviceBox & {readonly width: number};

/** What is never wrapped: a box, or the boxes of a group. */
export type Unit = {
	readonly boxes: readonly [Sized, ...Sized[]];
	readonly group: BoxGroup | undefined;
	readonly site: Site | undefined;
	readonly tier: number;
	readonly width: number;
	readonly gap: number;
};

export function unitsOf(
	network: Network,
	diagram: Diagram,
	options: PictureOptions,
): readonly Unit[] {
	const groupOf = ({id}: DeviceBox): BoxGroup | undefined =>
		diagram.groups.find(({members}) => members.includes(id));
	const sized = diagram.boxes.map(box => ({...box, width: widthOf(box, options)}));
	return [...groupBy(sized, box => groupOf(box) ?? box).values()].map(boxes => {
		const [first] = boxes;
		const group = groupOf(first);
		const gap = first.devices[0].kind === 'server' ? BOX_GAP : SWITCH_GAP;
		return {
			boxes,
			group,
			gap,
			site: network.sites.find(({id}) => id === first.devices[0].site),
			tier: tierOf(network, boxes, diagram),
			width:
				lineWidth(boxes.map(({width}) => ({width, gap}))) +
				(group === undefined ? 0 : 2 * GROUP_PADDING),
		};
	});
}

function tierOf(network: Network, boxes: Unit['boxes'], {lower}: Diagram): number {
	const [device] = boxes[0].devices;
	const neighbours = cabledNeighboursIn(network);
	const peers = boxes.flatMap(({devices}) => neighbours(devices[0]));
	const isLower = ({id}: {readonly id: string}): boolean => lower?.has(id) === true;
	if (device.kind === 'server') {
		// Gateways stand together, beside the servers if one of them is cabled to a switch below those.
		const isBeside = network.devices.some(
			other =>
				isForwardingServer(other) && other.site === device.site && neighbours(other).some(isLower),
		);
		return isForwardingServer(device) && !isBeside ? TIERS.gateway : TIERS.server;
	}
	if (isLower(device)) {
		return TIERS.lower;
	}
	// In a flat network every cable ends at a server, and providers stand beside the switches.
	const isFlat = network.devices.every(other =>
		other.kind === 'server'
			? !isForwardingServer(other)
			: neighbours(other).every(({kind}) => kind === 'server'),
	);
	if (device.kind === 'router' && !isFlat) {
		return TIERS.provider;
	}
	if (
		peers.some(isForwardingServer) &&
		peers.every(peer => isForwardingServer(peer) || peer.kind === 'router')
	) {
		return TIERS.outside;
	}
	return peers.some(peer => peer.kind === 'server' && !isForwardingServer(peer))
		? TIERS.access
		: TIERS.core;
}

export const LETTER_SIZE = 16;

/** The letters of its feeds stand at a box's left edge, two to a column, and its text beside them. */
export const lettersWidth = ({risks}: Pick<DeviceBox, 'risks'>): number =>
	Math.ceil(risks.length / 2) * LETTER_SIZE;

/** The users stand at a box's right edge. */
export const usersWidth = ({users}: Pick<DeviceBox, 'users'>): number => (users === null ? 0 : 46);

function widthOf(box: DeviceBox, {boxWidth}: PictureOptions): number {
	const {name, details, devices} = box;
	const nameWidth = ICON.room + Math.ceil(name.length * NAME_CHARACTER_WIDTH);
	const widths = [nameWidth, ...details.map(text => text.length * SMALL_CHARACTER_WIDTH)];
	const fitting = Math.max(SMALL_BOX_WIDTH, Math.min(240, nameWidth + 24));
	const marksWidth = lettersWidth(box) + usersWidth(box);
	if (boxWidth === undefined) {
		return Math.min(280, Math.ceil(Math.max(84, ...widths)) + 16) + marksWidth;
	}
	// Nodes are all of one width. Other servers need no more than their name does, and switches no less.
	const width = isMember(devices[0])
		? boxWidth
		: Math[devices[0].kind === 'server' ? 'min' : 'max'](boxWidth, fitting);
	return width + marksWidth;
}

export const lineWidth = (line: readonly Pick<Unit, 'width' | 'gap'>[]): number =>
	line.reduce((sum, {width, gap}, index) => sum + width + (index === 0 ? 0 : gap), 0);
