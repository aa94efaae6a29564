/** The horizontal parts of lines: how deep in a channel each net runs, so that none covers another, and where its label is. */
import {around, type Net, verticalsIn} from './pins.ts';
import {SMALL_CHARACTER_WIDTH} from './units.ts';

const TRACK_SPACING = 9;
const LABELLED_TRACK_SPACING = 18;

export type ChannelTrack = {
	readonly net: Net;
	/** The distance from the channel's top. */
	readonly depth: number;
	/** Both of its ends are on the row above. */
	readonly isHanging: boolean;
	readonly labelX: number | null;
	/** The track's left edge, including its label. */
	readonly left: number;
	readonly right: number;
};

export function tracksIn(nets: readonly Net[], channel: number): readonly ChannelTrack[] {
	const verticals = verticalsIn(nets, channel);
	const runs = nets
		.filter(({pins}) => pins.some(pin => pin.channel === channel))
		.map(net => runOf(net, channel))
		.sort((a, b) => a.layer - b.layer || a.order - b.order);
	const tracks: ChannelTrack[] = [];
	for (const run of runs) {
		const {net} = run;
		const text = channel === net.firstChannel ? (net.links[0]?.link.label ?? '') : '';
		const half = (text.length * SMALL_CHARACTER_WIDTH) / 2 + 4;
		const labelX = text === '' ? null : labelPlace(run, half, verticals);
		const left = Math.min(run.left, (labelX ?? Infinity) - half);
		const right = Math.max(run.right, (labelX ?? -Infinity) + half);
		const above = tracks.filter(other => other.left < right + 4 && other.right > left - 4);
		const depth =
			Math.max(6, ...above.map(other => other.depth)) +
			(text === '' ? TRACK_SPACING : LABELLED_TRACK_SPACING);
		tracks.push({net, depth, isHanging: run.layer === 0, labelX, left, right});
	}
	return tracks;
}

type Run = Pick<ChannelTrack, 'net' | 'left' | 'right'> & {
	readonly layer: number;
	readonly order: number;
};

/** Ranks a run for few crossings. Layer 0 hangs from the row above, layer 1 passes through, the outermost first, and layer 2 arches over the row below. */
function runOf(net: Net, channel: number): Run {
	const all = verticalsIn([net], channel);
	const [left, right] = [Math.min(...all), Math.max(...all)];
	const pins = net.pins.filter(pin => pin.channel === channel);
	const entry =
		channel > net.firstChannel
			? net.riserX
			: (pins.find(({slot}) => slot.row < channel)?.x ?? null);
	if (entry === null) {
		return {net, left, right, layer: 2, order: left - right};
	}
	return channel === net.lastChannel && pins.every(({slot}) => slot.row < channel)
		? {net, left, right, layer: 0, order: right - left}
		: {net, left, right, layer: 1, order: entry === left ? -entry : entry};
}

/** Places a label on the run or next to it, where the fewest vertical lines cross the text. */
function labelPlace({left, right}: Run, half: number, verticals: readonly number[]): number {
	const crossings = (x: number): number =>
		verticals.filter(other => Math.abs(other - x) < half).length;
	// Beside a line that runs straight, the right comes first.
	return around(
		(left + right) / 2 + (left === right ? half : 0),
		(right - left) / 2 + (left === right ? 2 * half : half),
	).reduce((best, x) => (crossings(x) < crossings(best) ? x : best));
}
