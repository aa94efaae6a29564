/**
 * Finds the nodes of each membership. corosync logs them in several lines, in another order from version to version,
 * and an excerpt may have only some of them:
 *
 *   version 3    Sync members[1]: 1 · A new membership (1.5) was formed. Members left: 2 · Members[1]: 1
 *   version 2.4  A new membership (10.0.0.1:8) was formed. Members left: 2 · Members[1]: 1
 *   before it    Members[1]: 1 · A processor joined or left the membership and a new membership (…) was formed.
 */
import {difference, uniq} from 'es-toolkit/array';
import type {Observation} from './observation.types.ts';
import type {LogEvent, LogEventKind} from '../../../engines/logs/words/sign.types.ts';
import {hasKind, isKind} from './lines.ts';

/** Lines of one change are this close to each other. */
const TOGETHER_MS = 2500;
/** One membership change spans at most this many lines, counting unrelated ones in between. */
const NEAR_LINES = 40;

type Members = readonly number[];

/** Completes one node's observations, given in time order: adds the members to each membership, and inserts missing memberships. */
export function withMembers(nodeLines: readonly Observation[]): readonly Observation[] {
	let members: Members | null = null;
	const logsSync = hasKind(nodeLines, 'synced');
	return nodeLines.flatMap((observation, index) => {
		members = isStart(observation) ? null : members;
		if (observation.kind === 'membership') {
			const complete: Observation = {
				...completed(observation, loggedMembersOf(nodeLines, index), members),
				...unknownChange(observation, members),
			};
			members = complete.nodes ?? members;
			return logsSync && isStuck(nodeLines, index)
				? [complete, {...complete, kind: 'sync-stuck'}]
				: [complete];
		}
		const change = changeIn(observation, members);
		if (change === null || hasMembershipNear(nodeLines, index)) {
			return [observation];
		}
		const isNews = members === null || change.left.length + change.joined.length > 0;
		members = change.members ?? members;
		return isNews ? [observation, asMembership(observation, change)] : [observation];
	});
}

/** Whether a membership was formed again with the same nodes, which shows that it had broken. */
export const isSameRingAgain = ({kind, left = [], joined = [], ring}: LogEvent): boolean =>
	kind === 'membership' && ring !== undefined && left.length + joined.length === 0;

type Change = {readonly members: Members | null; readonly left: Members; readonly joined: Members};

const asMembership = (
	{nodes: _, ...line}: Observation,
	{members, left, joined}: Change,
): Observation => ({
	...line,
	kind: 'membership',
	left,
	joined,
	...(members !== null && {nodes: members}),
});

/** Infers a change of members from a line whose membership line is missing, or returns `null` if it shows none. */
function changeIn({kind, nodes = []}: Observation, members: Members | null): Change | null {
	if (LISTS.has(kind) && nodes.length > 0) {
		const before = members ?? nodes;
		return {
			members: nodes,
			left: difference(before, nodes),
			joined: difference(nodes, before),
		};
	}
	return kind === 'went-silent' || kind === 'ring-left'
		? {members: members?.filter(id => !nodes.includes(id)) ?? null, left: nodes, joined: []}
		: null;
}

/** Synchronising takes a fraction of a second; pmxcfs and all others wait for it. */
const SYNC_MS_MAX = 20_000;

/** Whether a membership got stuck in synchronisation, in a log that reports when that completes. */
function isStuck(nodeLines: readonly Observation[], index: number): boolean {
	const {atMs = 0} = nodeLines[index] ?? {};
	const later = nodeLines.slice(index + 1, index + NEAR_LINES);
	const next = later.find(({kind}) => kind === 'synced' || ENDS.has(kind));
	// An excerpt may leave the line out; a node that is stuck complains.
	const isWaiting = later.some(
		line => line.kind === 'writes-stuck' && line.atMs <= (next?.atMs ?? Infinity),
	);
	return isWaiting && (next?.atMs ?? later.at(-1)?.lastMs ?? atMs) - atMs > SYNC_MS_MAX;
}

const unknownChange = (
	{left}: Observation,
	before: Members | null,
): Pick<Observation, 'isChangeUnknown'> =>
	left === undefined && before === null ? {isChangeUnknown: true} : {};

/** Fills in a membership's `nodes`, `left` and `joined`, from the logged `list` of its members and the members `before` it. Either may be unknown. */
function completed(
	observation: Observation,
	list: readonly number[] | null,
	before: readonly number[] | null,
): Observation {
	const {left, joined} = observation;
	const applied =
		before === null || left === undefined
			? null
			: difference(uniq([...before, ...(joined ?? [])]), left);
	const nodes = (list ?? applied)?.toSorted((a, b) => a - b);
	return {
		...observation,
		...(nodes !== undefined && {nodes}),
		left: left ?? (before ?? []).filter(id => nodes?.includes(id) === false),
		joined: joined ?? (before === null ? [] : difference(nodes ?? [], before)),
	};
}

/** Returns the members that a line before or after the membership at `index` lists, or `null` if none does. */
function loggedMembersOf(
	nodeLines: readonly Observation[],
	index: number,
): readonly number[] | null {
	const {atMs = 0, joined} = nodeLines[index] ?? {};
	const before = nodeLines
		.slice(Math.max(0, index - NEAR_LINES), index)
		.filter(other => atMs - other.atMs <= TOGETHER_MS);
	const isOldForm = joined === undefined;
	const synced = before.findLast(({kind}) => kind === 'membership' || LISTS.has(kind));
	if (synced?.kind === 'ring-members' || (isOldForm && synced?.kind === 'members')) {
		return synced.nodes ?? null;
	}
	const rest = nodeLines.slice(index + 1, index + NEAR_LINES);
	const end = rest.findIndex(({kind}) => ENDS.has(kind));
	const behind = (end < 0 ? rest : rest.slice(0, end)).filter(
		({kind, nodes = []}) => kind === 'members' && nodes.length > 0,
	);
	return behind[0]?.nodes ?? null;
}

const isStart = isKind('boot', 'daemon-started');
const LISTS: ReadonlySet<LogEventKind> = new Set(['members', 'ring-members']);
const ENDS: ReadonlySet<LogEventKind> = new Set(['membership', 'ring-members', 'boot']);

const hasMembershipNear = (nodeLines: readonly Observation[], index: number): boolean =>
	nodeLines
		.slice(Math.max(0, index - NEAR_LINES), index + NEAR_LINES)
		.some(
			({kind, atMs}) =>
				kind === 'membership' && Math.abs(atMs - (nodeLines[index]?.atMs ?? 0)) <= TOGETHER_MS,
		);
