/**
 * The vertical parts of lines. Lines run in the channels between rows, channel N above row N. A net is a link, or the
 * links of one bus. It has a pin on each of its boxes, and a riser beside the boxes where it passes a row.
 *
 *        [switch]
 *    ┌──────┴──┬─────────┐      channel 1
 *    │      [node1]   [node2]
 *    └─────────┬─────────┐      channel 2
 *  riser    [node3]   [node4]
 */
import {bug} from '../../core/errors.ts';
import {groupBy} from '../../core/group-by.ts';
import type {Link} from './picture.types.ts';
import {GUTTER_SPACING, type Rows, type Slot} from './rows.ts';

/** Between the vertical lines of two nets. */
const CLEARANCE = 7;
const PIN_SPACING_MAX = 26;

export type Pin = {
	readonly box: string;
	readonly slot: Slot;
	readonly channel: number;
	/** The box at the other end of its first link. */
	readonly peer: Slot;
	/** The network's position in the legend. */
	readonly network: number;
	x: number;
};

export type Net = {
	readonly links: readonly {readonly link: Link; readonly from: Pin; readonly to: Pin}[];
	readonly pins: readonly Pin[];
	readonly firstChannel: number;
	readonly lastChannel: number;
	riserX: number | null;
};

export const centreOf = ({x, width}: Pick<Slot, 'x' | 'width'>): number => x + width / 2;

export function netsOf(links: readonly Link[], rows: Rows): readonly Net[] {
	const nets = [...groupBy(links, link => busOf(link, rows) ?? link).values()]
		// A bus of two would look like a cable between its two servers.
		.flatMap(group =>
			group.length === 2 && group[0].overlay === null ? group.map(link => [link]) : [group],
		)
		.map(group => netOf(group, rows));
	const pins = nets.flatMap(net => net.pins);
	for (const side of groupBy(pins, ({box, channel}) => `${box} ${channel}`).values()) {
		spread(side);
	}
	const straight = straighten(nets);
	for (const net of nets) {
		for (const pin of net.pins.filter(
			candidate =>
				(candidate.slot.row < candidate.channel || candidate.slot.isBar === true) &&
				!straight.has(candidate),
		)) {
			pin.x = clearPlace(pin, net, nets);
		}
	}
	for (const net of nets.filter(({firstChannel, lastChannel}) => firstChannel < lastChannel)) {
		net.riserX = riserPlace(net, nets, rows);
	}
	return nets;
}

/**
 * Returns the key of a link's bus, or `null` for a line of its own. A bar, which is a switch as wide as its row of servers, needs no bus to
 * them. A bus leaves its switch on one side only: one that went round it would pass for a cable.
 */
function busOf({bus, overlay, from, to}: Link, {slots}: Rows): string | null {
	const [slot, peer] = [slots.get(from), slots.get(to)];
	if (bus === null || overlay !== null || slot === undefined || peer === undefined) {
		return bus;
	}
	return faces(slot, peer) ? null : `${bus} ${Math.sign(peer.row - slot.row)}`;
}

/** Whether the box is straight above or below the bar. */
const faces = (bar: Slot, box: Slot): boolean =>
	bar.isBar === true && Math.abs(bar.row - box.row) === 1 && isWithin(bar, box);

const isWithin = (bar: Slot, box: Slot): boolean =>
	box.x >= bar.x && box.x + box.width <= bar.x + bar.width;

/** Moves the pins of bars opposite those of their servers, and those between two bars into the gutter. Gives the pins that are settled. */
function straighten(nets: readonly Net[]): ReadonlySet<Pin> {
	const settled = new Set<Pin>();
	const passing = new Map<number, number>();
	for (const {link, from, to} of nets.flatMap(({links}) => (links.length === 1 ? links : []))) {
		const bars = [from, to].filter(({slot}) => slot.isBar === true);
		const [bar] = bars;
		const passesServers =
			link.network === null &&
			from.slot.isBelowServers !== to.slot.isBelowServers &&
			Math.abs(from.slot.row - to.slot.row) === 2;
		if (faces(from.slot, to.slot)) {
			from.x = to.x;
			settled.add(from).add(to);
		} else if (bar !== undefined && passesServers && isWithin(bar.slot, bar.peer)) {
			const count = (passing.get(bar.slot.x) ?? 0) + 1;
			passing.set(bar.slot.x, count);
			for (const pin of bars) {
				pin.x = bar.slot.x + count * GUTTER_SPACING - 4;
				settled.add(pin);
			}
		}
	}
	return settled;
}

/** Within a row, cables between switches pass on the side that is away from the servers, and those between servers below. */
function leavesBelow(link: Link, slot: Slot, peer: Slot): boolean {
	return (
		link.overlay !== null ||
		(slot.row === peer.row
			? link.network !== null || slot.isBelowServers === true
			: slot.row < peer.row)
	);
}

function netOf(links: readonly Link[], {slots}: Rows): Net {
	const pins = new Map<string, Pin>();
	const slotOf = (box: string): Slot => slots.get(box) ?? bug(`The box ${box} has no place.`);
	const pinOf = (link: Link, end: 'from' | 'to'): Pin => {
		const [slot, peer] = [slotOf(link[end]), slotOf(end === 'from' ? link.to : link.from)];
		const channel = slot.row + Number(leavesBelow(link, slot, peer));
		const isShared =
			link.overlay === null ? end === 'from' : link.from !== link.to || end === 'from';
		const key = isShared ? `${link[end]} ${channel}` : String(pins.size);
		const pin = pins.get(key) ?? {
			box: link[end],
			slot,
			peer,
			channel,
			network: link.network?.index ?? -1,
			x: 0,
		};
		pins.set(key, pin);
		return pin;
	};
	const ends = links.map(link => ({link, from: pinOf(link, 'from'), to: pinOf(link, 'to')}));
	const channels = [...pins.values()].map(({channel}) => channel);
	return {
		links: ends,
		pins: [...pins.values()],
		firstChannel: Math.min(...channels),
		lastChannel: Math.max(...channels),
		riserX: null,
	};
}

/**
 * Spaces out the pins on one side of a box, in the order of their peers, and to one peer in that of the legend. Links within the row go
 * outside, the shortest outermost, so that they nest. 1e5 and 1e6 only have to exceed any distance in the picture.
 */
function spread(side: readonly Pin[]): void {
	const order = ({slot, peer}: Pin): number => {
		const reach = faces(peer, slot) ? 0 : centreOf(peer) - centreOf(slot);
		// What does not end at the bar has to pass it, at its nearer end.
		return slot.row === peer.row
			? Math.sign(reach) * 1e6 - reach
			: Math.abs(slot.row - peer.row) > 1 && isBesideBar
				? 1e5 + reach
				: reach;
	};
	const isBesideBar = side.some(({slot, peer}) => faces(peer, slot));
	for (const [index, pin] of side
		.toSorted((a, b) => order(a) - order(b) || a.network - b.network)
		.entries()) {
		const spacing = Math.min(PIN_SPACING_MAX, (pin.slot.width - 12) / side.length);
		pin.x = Math.round(centreOf(pin.slot) + (index - (side.length - 1) / 2) * spacing);
	}
}

/** A pin that hangs into a channel moves a little: to run straight down, or to stay off another net's line. */
function clearPlace(pin: Pin, net: Net, nets: readonly Net[]): number {
	const taken = verticalsIn(
		nets.filter(other => other !== net),
		pin.channel,
	);
	const straight = net.pins.filter(
		({x, slot}) => slot.row >= pin.channel && Math.abs(x - pin.x) < PIN_SPACING_MAX - CLEARANCE,
	);
	const {x: left, width} = pin.slot;
	return (
		[...straight.map(({x}) => x), ...around(pin.x, width)].find(
			x => x > left + 4 && x < left + width - 4 && isClear(x, taken),
		) ?? pin.x
	);
}

function riserPlace(net: Net, nets: readonly Net[], {slots, sites}: Rows): number {
	const {firstChannel, lastChannel, pins} = net;
	const others = nets.filter(other => other !== net);
	const taken = [
		...Array.from({length: lastChannel - firstChannel + 1}, (_, index) =>
			verticalsIn(others, firstChannel + index),
		).flat(),
		...sites.flatMap(({x, width}) => [x, x + width]),
	];
	const passed = [...slots.values()].filter(({row}) => row >= firstChannel && row < lastChannel);
	const isFree = (x: number): boolean =>
		passed.every(slot => x < slot.x - CLEARANCE || x > slot.x + slot.width + CLEARANCE) &&
		isClear(x, taken);
	const straight = (pins.length === 2 ? pins.toReversed() : pins.slice(0, 1)).map(({x}) => x);
	const [wanted = 0] = straight;
	return [...straight, ...around(wanted, 2000)].find(isFree) ?? wanted;
}

/** Where the nets have vertical lines in the channel. */
export function verticalsIn(nets: readonly Net[], channel: number): readonly number[] {
	return nets.flatMap(({pins, riserX, firstChannel, lastChannel}) => [
		...pins.filter(pin => pin.channel === channel).map(({x}) => x),
		...(riserX !== null && channel >= firstChannel && channel <= lastChannel ? [riserX] : []),
	]);
}

const isClear = (x: number, taken: readonly number[]): boolean =>
	taken.every(other => Math.abs(other - x) >= CLEARANCE);

/** Every pixel within reach, the nearest first. */
export const around = (x: number, reach: number): readonly number[] =>
	Array.from(
		{length: 2 * Math.ceil(reach) + 1},
		(_, index) => x + Math.ceil(index / 2) * (index % 2 === 0 ? 1 : -1),
	);
