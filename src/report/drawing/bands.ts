/** What a timeline shows of nodes and guests: one band for each node, and one for the guests of each host. */
import {counted} from '../../core/text.ts';
import {groupBy} from '../../core/group-by.ts';
import {naturalOrder} from '../../core/name-ranges.ts';
import {type Belief, isQuorate} from '../../engines/interface/beliefs.ts';
import {clip, complement} from '../../engines/interface/spans.ts';
import type {NodeTimeline, Span} from '../../engines/interface/timeline.ts';
import type {GuestHistory, GuestSpan} from '../replay-guests.ts';
import type {Band, BandLook, BandStretch} from './bands.types.ts';

/** With more member ids than this, only their number is shown. */
const IDS_MAX = 6;

/** A node that has quorum during one of the `splits` is drawn as a failure. */
export function nodeBands(
	nodes: readonly NodeTimeline[],
	splits: readonly Span[],
): readonly Band[] {
	return nodes.map(({node, nodeid, spans}) => ({
		kind: 'node',
		host: node,
		label: node,
		nodeid,
		stretches: spans.flatMap(span =>
			withSplitBrains(
				{fromMs: span.fromMs, toMs: span.toMs, ...beliefLook(span)},
				isQuorate(span) ? splits : [],
			),
		),
	}));
}

function withSplitBrains(stretch: BandStretch, splits: readonly Span[]): readonly BandStretch[] {
	const look = {
		state: 'twice',
		text: 'split brain',
		sentence: `split brain: ${stretch.sentence}`,
	} as const;
	const inside = clip(splits, stretch);
	return inside.length === 0
		? [stretch]
		: [
				...complement(inside, stretch).map(({fromMs, toMs}) => ({...stretch, fromMs, toMs})),
				...inside.map(({fromMs, toMs}) => ({fromMs, toMs, ...look})),
			].sort((a, b) => a.fromMs - b.fromMs);
}

function beliefLook({state, quorum, members}: Belief): BandLook {
	if (state === 'down') {
		return {state, text: 'down', sentence: 'corosync down'};
	}
	const ids = members.length > IDS_MAX ? `${members.length} nodes` : members.join(' ');
	const company = members.length > 1 ? ids : 'alone';
	const word = {yes: 'quorate', no: 'not quorate', counting: 'counting votes'}[quorum];
	const sentence = `${word} ${members.length > 1 ? 'with ' : ''}${company}`;
	return state === 'frozen'
		? {state, text: 'frozen', sentence: `frozen, ${sentence}`}
		: {
				state: ({yes: 'quorate', no: 'inquorate', counting: 'counting'} as const)[quorum],
				text: company,
				sentence,
			};
}

export function guestBands(
	guests: readonly GuestHistory[],
	hosts?: ReadonlyMap<string, string>,
): readonly Band[] {
	const hostOf = ({guest, spans}: GuestHistory): string =>
		hosts?.get(guest) ?? spans.flatMap(({nodes}) => nodes)[0] ?? 'no node';
	return [...groupBy(guests, hostOf)]
		.sort(([a], [b]) => naturalOrder(a, b))
		.map(([host, hostGuests]) => ({
			kind: 'guests',
			host,
			label: hostGuests.length === 1 ? hostGuests[0].guest : `guests of ${host}`,
			nodeid: null,
			stretches: guestStretches(host, hostGuests),
		}));
}

export type StoreOutages = {
	readonly name: string;
	readonly away: readonly Span[];
	readonly divergedMs?: number | undefined;
};

/** Returns a band for each store, since running guests stall while no node can use their storage. */
export function storageBands(stores: readonly StoreOutages[], period: Span): readonly Band[] {
	const usable = {state: 'quorate', text: 'usable', sentence: 'usable'} as const;
	const stalled = {state: 'inquorate', text: 'stalled', sentence: 'no node can use it'} as const;
	return stores.map(({name, away, divergedMs}) => {
		const diverged = divergedMs === undefined ? [] : [{fromMs: divergedMs, toMs: period.toMs}];
		const gaps = clip(away, period);
		const stretches = gaps.flatMap((gap, index) => [
			{fromMs: gaps[index - 1]?.toMs ?? period.fromMs, toMs: gap.fromMs, ...usable},
			{...gap, ...stalled},
		]);
		const last = {fromMs: gaps.at(-1)?.toMs ?? period.fromMs, toMs: period.toMs, ...usable};
		return {
			kind: 'storage',
			host: name,
			label: name,
			nodeid: null,
			stretches: [...stretches, last].flatMap(stretch => withSplitBrains(stretch, diverged)),
		};
	});
}

type Tally = Record<'home' | 'moved' | 'down' | 'stalled' | 'unreachable' | 'twice', number>;

/** Builds the band of a host's guests in one pass over their changes, in time order. */
function guestStretches(host: string, guests: readonly GuestHistory[]): readonly BandStretch[] {
	const changes = guests
		.flatMap(({spans}) => spans)
		.flatMap(span => [
			{atMs: span.fromMs, by: 1, span},
			{atMs: span.toMs, by: -1, span},
		])
		.sort((a, b) => a.atMs - b.atMs);
	const tally: Tally = {home: 0, moved: 0, down: 0, stalled: 0, unreachable: 0, twice: 0};
	let where = '';
	return changes.flatMap(({atMs: fromMs, by, span}, index) => {
		tally[placeOf(host, span)] += by;
		where = by > 0 ? span.nodes.join(' and ') : where;
		const toMs = changes[index + 1]?.atMs ?? fromMs;
		return toMs === fromMs
			? []
			: {fromMs, toMs, ...guestLook(tally, guests.length === 1 ? where : null)};
	});
}

function placeOf(host: string, {nodes, trouble}: GuestSpan): keyof Tally {
	if (nodes.length === 1) {
		return trouble ?? (nodes[0] === host ? 'home' : 'moved');
	}
	return nodes.length === 0 ? 'down' : 'twice';
}

/** Returns the look of a host's guests. If it has only one, `where` names the servers that run it. */
function guestLook(tally: Tally, where: string | null): BandLook {
	const {home, moved, down, stalled, unreachable, twice} = tally;
	const look = (state: BandLook['state'], text: string): BandLook => ({
		state,
		text,
		sentence: text,
	});
	if (twice > 0) {
		return look(
			'twice',
			where === null ? `${counted(twice, 'guest')} on two nodes` : `on ${where}`,
		);
	}
	const harms = Object.entries({down, stalled, unreachable}).filter(([, count]) => count > 0);
	if (harms.length > 0) {
		const isOfAll = home + moved === 0 && harms.length === 1;
		const text = harms.map(([harm, count]) => (isOfAll ? harm : `${count} ${harm}`)).join(', ');
		return look(stalled + unreachable > 0 ? 'inquorate' : isOfAll ? 'down' : 'some-down', text);
	}
	if (moved === 0) {
		return look('quorate', 'running');
	}
	return look('quorate', where === null ? `${home === 0 ? 'all' : moved} moved` : `on ${where}`);
}
