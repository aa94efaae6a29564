/** The screen of `watch` as lines: what each node believes, what is disrupted, which links are down, what can be broken, what happened last. */
import {isSplitBrain} from '../../outcome/severity.ts';
import {describeGroup, groupAlike, isRestarted} from '../../outcome/words/disruption.ts';
import type {Evidence} from '../../engines/interface/engine.types.ts';
import {Chalk, type ChalkInstance} from 'chalk';
import type {HistoryEvent} from '../../engines/interface/history.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {visibleText} from '../../report/markup.ts';
import {type Moment, type NodeView, viewWords} from '../../report/replay.ts';
import {partitionLetter} from '../../report/drawing/replay.ts';
import {clockText, happeningWords} from './words.ts';
import type {WatchedPart} from './watched-parts.ts';
import type {Scene} from '../../studio/play/scene.ts';
import {hasState} from '../../outcome/disruptions.ts';
import {EVIDENCE_TAGS} from '../../outcome/words/evidence.ts';

export type Watched = {
	readonly network: Network;
	/** `simulated` or `measured`. */
	readonly evidence: Evidence;
	readonly scene: Scene;
	readonly nowMs: number;
	readonly parts: readonly WatchedPart[];
	/** The ids of the parts that are broken now. */
	readonly broken: ReadonlySet<string>;
	readonly chosen: number;
	readonly history: readonly HistoryEvent[];
};

export type Size = {readonly columns: number; readonly rows: number; readonly colour: boolean};

const KEYS = '↑ ↓ choose · space break/repair · h repair all · q quit';
/** The rows taken by the title, clock, headings, keys and the blank lines between them. */
const FIXED_ROWS = 9;
const EVENTS_MIN = 3;
const HARMS_MAX = 4;

/** Renders the screen in at most `rows` lines, none wider than `columns`. */
export function watchLines(watched: Watched, {columns, rows, colour}: Size): readonly string[] {
	const paint = new Chalk({level: colour ? 1 : 0});
	const {network, scene, nowMs, parts, history} = watched;
	const harms = describeHarms(watched).slice(0, HARMS_MAX);
	const nodes = [...nodeLines(watched, paint), ...harms.map((text): Line => [text, paint.red])];
	const room = Math.max(2, rows - FIXED_ROWS);
	const partRows = Math.min(parts.length, Math.max(2, room - nodes.length - EVENTS_MIN));
	const eventRows = Math.max(0, room - nodes.length - partRows);
	const down = linksDown(network, scene.moment);
	const lines: readonly Line[] = [
		[`${network.title} (${EVIDENCE_TAGS[watched.evidence]})`, paint.bold],
		[`${clockText(nowMs).trim()}${down === '' ? '' : `, down: ${down}`}`],
		[''],
		...nodes,
		[''],
		['Possible faults', paint.bold],
		...partLines(watched, partRows, paint),
		[''],
		['Latest events', paint.bold],
		...eventLines(history, eventRows),
		[''],
		[KEYS, paint.dim],
	];
	return lines.slice(0, rows).map(([text, style]) => {
		const cut = `  ${visibleText(text).replace(/\s/g, ' ')}`.slice(0, Math.max(1, columns - 1));
		return style === undefined ? cut : style(cut);
	});
}

type Line = readonly [text: string, style?: ChalkInstance];

/** The nodes' own lines say who has quorum. Nobody knows yet how long anything lasts. */
function describeHarms({network, scene}: Watched): readonly string[] {
	const harms = scene.disruptions
		.filter(
			entry => isSplitBrain(entry) || (entry.subject !== 'node' && entry.subject !== 'cluster'),
		)
		.map(({atMostMs: _, ...entry}) => ({
			...entry,
			toMs: null,
			...(isRestarted(entry) && {cause: {kind: 'restarted'} as const}),
		}));
	return groupAlike(network, harms).map(
		group => (isSplitBrain(group[0]) ? 'Split brain: ' : '') + describeGroup(network, group),
	);
}

function nodeLines({network, scene}: Watched, paint: ChalkInstance): readonly Line[] {
	const isSplit = hasState(scene.disruptions, 'cluster', 'split-brain');
	const members = network.cluster?.members ?? [];
	const width = Math.max(0, ...members.map(({device}) => device.length));
	return members.map(({device, nodeid}, index): Line => {
		const view = scene.moment.nodes[index];
		const name = `${device.padEnd(width)}  ${String(nodeid).padStart(2)}`;
		return view === undefined
			? [name]
			: [`${name}  ${markOf(view)} ${wordsOf(view)}`, isSplit ? paint.red : styleOf(view, paint)];
	});
}

function markOf({state, quorum}: NodeView): string {
	return state === 'down' ? '–' : quorum === 'yes' ? '●' : '○';
}

function wordsOf(view: NodeView): string {
	const letter = partitionLetter(view);
	return (letter === '' ? '' : `${letter} · `) + viewWords(view);
}

function styleOf({state, quorum}: NodeView, paint: ChalkInstance): ChalkInstance {
	return state === 'down' ? paint.dim : quorum === 'yes' ? paint.green : paint.red;
}

function linksDown({cables, overlays}: Network, moment: Moment): string {
	const tunnels = overlays.flatMap(({id, tunnels: overlayTunnels}) =>
		overlayTunnels.map(({a, b}) => `${id} ${a}–${b}`),
	);
	const names = [...cables.map(({id}): string => id), ...tunnels];
	return names
		.filter((_, index) => ([...moment.cables, ...moment.tunnels][index] ?? 'up') !== 'up')
		.join(', ');
}

/** Renders the visible part of the list, with the selected part in the middle. */
function partLines(
	{parts, broken, chosen}: Watched,
	count: number,
	paint: ChalkInstance,
): readonly Line[] {
	const first = Math.max(0, Math.min(parts.length - count, chosen - Math.floor(count / 2)));
	return parts.slice(first, first + count).map((part, index): Line => {
		const isChosen = first + index === chosen;
		const isBroken = broken.has(part.id);
		const text = `${isChosen ? '›' : ' '} ${isBroken ? '✕' : ' '} ${part.title}`;
		return isBroken ? [text, paint.red] : isChosen ? [text, paint.bold] : [text];
	});
}

function eventLines(history: readonly HistoryEvent[], count: number): readonly Line[] {
	const newestFirst: Line[] = [];
	for (let index = history.length - 1; index >= 0 && newestFirst.length < count; index -= 1) {
		const event = history[index];
		const words = event === undefined ? null : happeningWords(event);
		if (event !== undefined && words !== null) {
			newestFirst.push([`${clockText(event.atMs)}  ${words}`]);
		}
	}
	return newestFirst.reverse();
}
