/**
 * Turns corosync’s log into events. The reader keeps state, because corosync logs one change over several lines (see
 * src/engines/logs/words/corosync.ts).
 */
import type {DeviceId} from '../../../core/ids.ts';
import {outdatedVersion, refusedAddresses} from '../../interface/corosync-files.ts';
import type {Happening} from '../../interface/history.types.ts';
import {signsOf} from '../../logs/words/index.ts';
import {type MemberListReader, memberLists} from '../../logs/words/member-lists.ts';
import type {LogEvent, LogEventKind} from '../../logs/words/sign.types.ts';

/** An event with the wall-clock time of its log line, in ms since the epoch. */
export type Stamped = {readonly unixMs: number; readonly happening: Happening};

export type CorosyncLogReader = (line: string, nowUnixMs: number) => readonly Stamped[];

type State = {
	readonly node: DeviceId;
	readonly lists: MemberListReader;
	members: readonly number[];
	quorate: boolean;
	ready: boolean;
	/** The first link whose address a reload would change, kept until the line with the refusal comes. */
	movedLink?: string | undefined;
};

/** A reader for one start of corosync on one node. */
export function corosyncLogReader(node: DeviceId): CorosyncLogReader {
	const state: State = {node, lists: memberLists(), members: [], quorate: false, ready: false};
	return (line, nowUnixMs) => {
		const parsed = parseLine(line, nowUnixMs);
		if (parsed === null) {
			return [];
		}
		const {unixMs, message} = parsed;
		const signs = state.lists(message) ?? signsOf('corosync', message);
		return [
			...signs.flatMap(sign => READ.get(sign.kind)?.(sign, state) ?? []),
			...configChanges(message, state),
		].map(happening => ({unixMs, happening}));
	};
}

/** Reads the outcome of a configuration change. A refused reload logs each changed address before the refusal itself. */
function configChanges(message: string, state: State): readonly Happening[] {
	const {node} = state;
	state.movedLink ??= /^new config has different address for link (\d)/.exec(message)?.[1];
	const link = message.startsWith('Cannot configure new interface') ? state.movedLink : undefined;
	if (link !== undefined) {
		state.movedLink = undefined;
	}
	const [, highest, local] =
		/^Received config version \((\d+)\) is different than my config version \((\d+)\)/.exec(
			message,
		) ?? [];
	return [
		...(link === undefined ? [] : [refusedAddresses(node, Number(link))]),
		...(local === undefined ? [] : [outdatedVersion(node, Number(local), Number(highest))]),
	];
}

/** Parses a line such as `Nov 21 08:39:26.120 notice [MAIN ] text`. Returns `null` for any other form. */
export function parseLine(
	line: string,
	nowUnixMs: number,
): {readonly unixMs: number; readonly message: string} | null {
	const match =
		/^([A-Z][a-z]{2}) +(\d{1,2}) (\d\d):(\d\d):(\d\d)\.(\d{3}) +\w+ +\[[A-Z ]+\] (.*)$/.exec(line);
	if (match === null) {
		return null;
	}
	const [, month = '', day, hour, minute, second, millisecond, message = ''] = match;
	const monthIndex = MONTHS.indexOf(month);
	if (monthIndex < 0) {
		return null;
	}
	// corosync logs no year, so the year that puts the time closest to now is taken.
	const year = new Date(nowUnixMs).getUTCFullYear();
	const candidates = [year - 1, year, year + 1].map(y =>
		Date.UTC(
			y,
			monthIndex,
			Number(day),
			Number(hour),
			Number(minute),
			Number(second),
			Number(millisecond),
		),
	);
	candidates.sort((a, b) => Math.abs(a - nowUnixMs) - Math.abs(b - nowUnixMs));
	return {unixMs: candidates[0] ?? nowUnixMs, message};
}

const MONTHS = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ');

type Read = (sign: LogEvent, state: State) => readonly Happening[];

const readLink: Read = ({kind, nodes = [], link = 0}, {node}) =>
	nodes.map(peer => ({
		kind: 'knet-link',
		node,
		peer,
		link,
		state: kind === 'link-up' ? 'up' : 'down',
	}));

/** Remembers a change of quorum. votequorum logs it just before the member list, which follows every count. */
const readQuorum: Read = ({kind}, state) => {
	state.quorate = kind === 'quorum';
	return [];
};

const readSynced: Read = (_, state) => {
	const isFirst = !state.ready;
	state.ready = true;
	return isFirst ? [{kind: 'daemon', node: state.node, daemon: 'corosync', state: 'ready'}] : [];
};

const READ: ReadonlyMap<LogEventKind, Read> = new Map<LogEventKind, Read>([
	[
		'ring-members',
		({nodes = []}, state) => {
			state.members = nodes;
			return [];
		},
	],
	[
		'membership',
		({ring = ''}, {node, members}) => {
			const [representative = 0, seq = 0] = ring.split('.').map(part => Number.parseInt(part, 16));
			return [{kind: 'membership', node, ringId: {representative, seq}, members}];
		},
	],
	['quorum', readQuorum],
	['quorum-lost', readQuorum],
	[
		// The empty list is logged while corosync starts, before it has counted anything.
		'members',
		({nodes = []}, {node, quorate}) =>
			nodes.length === 0 ? [] : [{kind: 'quorum', node, quorate}],
	],
	['synced', readSynced],
	['token-lost', (_, {node}) => [{kind: 'token-lost', node}]],
	['retransmit', ({count = 1}, {node}) => [{kind: 'retransmit', node, count}]],
	['link-up', readLink],
	['link-down', readLink],
	[
		// The host was too busy for corosync's timers, so figures from this time are unreliable.
		'stall',
		({ms = 0}, {node}) => [
			{
				kind: 'note',
				topic: 'scheduler-stall',
				text: `corosync on ${node} did not run for ${String(ms)} ms.`,
				values: {node, stallMs: ms},
			},
		],
	],
]);
