/** Lays out the reports' network diagram for the page, with room in each server's box for its guests. */
import {groupBy} from '../../core/group-by.ts';
import type {Cable, Device, Network, Server} from '../../model/network/network.types.ts';
import {pictureOf} from '../../report/picture/layout.ts';
import type {PictureLayout, PictureOptions} from '../../report/picture/picture.types.ts';
import {isMember} from '../../report/picture/sides.ts';
import {ICON, NAME_CHARACTER_WIDTH} from '../../report/picture/units.ts';

export const GUEST_HEIGHT = 24;
/** Where the guests begin, below the name and the state. */
export const GUESTS_TOP = 52;
/** The foot of a box, which names the floating addresses that its server holds. */
export const ADDRESS_HEIGHT = 22;
/** The most rows of guests in a box. If a server has more guests than fit, they are counted. */
const ROWS_MAX = 3;

/** What a box keeps free on both sides of its icon and name. */
export const NAME_MARGIN = 22;
/** The width of a node's box. A small one grows with the nodes' names. */
const BOX_WIDTH = {small: 108, smallMax: 132, large: 176};

/** The width up to which the picture's area counts as narrow. */
const NARROW_PX_MAX = 520;

/** The limits of the picture's scale. Below the minimum, labels would be unreadable, so the picture scrolls instead. */
const SCALE = {min: 0.6, max: 1.35};
/** The width factors to try. Longer rows, drawn smaller, may fit an area with little height. */
const STRETCHES = [1, 1.2, 1.4];
/** A phone shows the whole picture down to this scale, with names only. The zoom buttons enlarge it. */
const PHONE_SCALE_MIN = 0.24;

/** On a page that scrolls, a picture is drawn as small as this if that makes it shorter. */
const SHORTER_SCALE_MIN = 0.72;

/** The space for the picture, in CSS pixels. On a page that scrolls, the height is infinite. */
export type Room = {readonly width: number; readonly height: number};

export const isNarrow = ({width}: Room): boolean => width <= NARROW_PX_MAX;

/** The grid of guests in a server's box. `aRow` is the number of guests in each row. */
type Seats = {readonly rows: number; readonly aRow: number};

export type PageLayout = {
	readonly plan: PictureLayout;
	readonly seats: Seats;
	readonly scale: number;
};

export function layoutIn(room: Room, network: Network, hidesRisks = false): PageLayout {
	const seats = seatsOf(network, room.width);
	const options = optionsOf(network, seats, room.width);
	const layouts = [...STRETCHES, 1 / SCALE.min].map(stretch => {
		const stretchedOptions = {...options, hidesRisks, width: Math.max(360, room.width) * stretch};
		const plan = pictureOf(network, stretchedOptions);
		const {width, height} = plan.view;
		return {
			own: stretchedOptions,
			plan,
			scale: Math.min(SCALE.max, room.width / width, room.height / height),
		};
	});
	// Straight cables are easier to follow than larger boxes, as long as the labels can be read.
	const straight = layouts.filter(
		({plan}) => plan.isOneRow && plan.view.width * SCALE.min <= room.width,
	);
	const candidates = straight.length > 0 ? straight : layouts;
	const [shortest] = (straight.length > 0 || Number.isFinite(room.height) ? [] : layouts)
		.filter(({scale}) => scale >= SHORTER_SCALE_MIN)
		.sort((a, b) => a.plan.view.height - b.plan.view.height);
	const best =
		shortest ??
		candidates.reduce((largest, other) => (other.scale > largest.scale ? other : largest));
	const scale = Math.max(isNarrow(room) ? PHONE_SCALE_MIN : SCALE.min, best.scale);
	const spareHeight = room.height / scale - best.plan.view.height;
	const isTaller = Number.isFinite(spareHeight) && spareHeight >= 1;
	return {
		plan: isTaller ? pictureOf(network, {...best.own, spareHeight}) : best.plan,
		seats,
		scale,
	};
}

/** Reserves room for twice the guests of the fullest server, as a failover may bring that many. If that is too much, only their count is shown. */
function seatsOf(network: Network, widthPx: number): Seats {
	const {services} = network.workload;
	// Two long names side by side would both be cut short until they look alike.
	const isLong = services.some(({name}) => name.length > 10);
	const aRow = isLong || hasSmallBoxes(network, widthPx) ? 1 : 2;
	const most = Math.max(
		0,
		...[...groupBy(services, ({server}) => server).values()].map(({length}) => length),
	);
	const rows = Math.ceil(Math.min(services.length, 2 * most) / aRow);
	const showsCountOnly = most > ROWS_MAX * aRow || network.devices.length > 16;
	return showsCountOnly
		? {rows: Math.min(1, rows), aRow: 1}
		: {rows: Math.min(ROWS_MAX, rows), aRow};
}

const hasSmallBoxes = ({devices}: Network, widthPx: number): boolean =>
	widthPx <= NARROW_PX_MAX || devices.filter(({kind}) => kind === 'server').length * 200 > widthPx;

function smallBoxWidth({devices}: Network): number {
	const characters = Math.max(0, ...devices.filter(isMember).map(({id}) => id.length));
	const needed = NAME_MARGIN + ICON.room + Math.ceil(characters * NAME_CHARACTER_WIDTH);
	return Math.max(BOX_WIDTH.small, Math.min(BOX_WIDTH.smallMax, needed));
}

/** Labels a cable with its delay, if that is long enough to matter to a cluster. */
function delayText({impairment: {aToB}}: Cable): string {
	return aToB.oneWayDelayMs < 0.5 ? '' : `${aToB.oneWayDelayMs} ms one way`;
}

/** Each server and cable can be clicked, so nothing is folded. */
function optionsOf(network: Network, {rows}: Seats, widthPx: number): PictureOptions {
	return {
		detail: 'every-part',
		width: widthPx,
		boxWidth: hasSmallBoxes(network, widthPx) ? smallBoxWidth(network) : BOX_WIDTH.large,
		boxHeight: (device: Device) =>
			(device.kind === 'server' && runsGuests(network, device) && rows > 0
				? GUESTS_TOP + rows * GUEST_HEIGHT + 4
				: 49) + (mayHoldAddress(network, device) ? ADDRESS_HEIGHT : 0),
		labelOf: cable => (widthPx <= NARROW_PX_MAX ? '' : delayText(cable)),
	};
}

const runsGuests = ({workload}: Network, {id, role}: Server): boolean =>
	role === 'member' || workload.services.some(({group}) => group.includes(id));

const mayHoldAddress = ({workload}: Network, {id}: Device): boolean =>
	workload.addresses.some(({holders}) => holders.some(({device}) => device === id));
