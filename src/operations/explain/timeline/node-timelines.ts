/**
 * Works out each node's state over time. Its own lines count first, and otherwise those of the other nodes in its membership. A
 * state that no node logged stays unknown, and never counts as a loss.
 */
import {difference, uniq} from 'es-toolkit/array';
import type {LogEventKind} from '../../../engines/logs/words/sign.types.ts';
import type {NodeStop} from './node-stops.ts';
import {
	followFencing,
	followNamed,
	followPacemakerStop,
	followRefusal,
	forgetUnwitnessed,
} from './manager-lines.ts';
import type {Observation} from '../reading/observation.types.ts';
import {type ClusterLog, loggedBy, lastLineMs, linesOfNode} from '../reading/cluster-log.ts';
import {
	type StateChange,
	type Follow,
	type TrackedNode,
	isAway,
	latestNodeState,
	setNodeState,
	type LoggedState,
	type NodeStatus,
	type Sweep,
	UNKNOWN,
} from './node-states.ts';
import {itemsBetween} from '../reading/time-search.ts';
import {QDEVICE_MS, wouldHaveQuorum} from './votes.ts';
import {byTime, groupByNode, hasKind, isKind, onlyKind, onlyOfNode} from '../reading/lines.ts';
import {nodeidsIn} from '../reading/nodelist.ts';

/** The states of each node, in time order. */
export type Timelines = ReadonlyMap<string, readonly LoggedState[]>;

/** All members log one change within this time. */
const TOGETHER_MS = 3000;

const formedWith = (formed: readonly Observation[], atMs: number): readonly Observation[] =>
	itemsBetween(formed, atMs - TOGETHER_MS, atMs + TOGETHER_MS);

export function buildNodeTimelines(log: ClusterLog, ends: readonly NodeStop[]): Timelines {
	const formed = groupByNode(log.ofKind('membership'));
	const trackedNodes = log.members.map(member => ({
		...member,
		states: new Array<LoggedState>(),
		formed: formed.get(member.name) ?? [],
		untilMs: lastLineMs(log, member.name),
	}));
	const sweep = {log, nodes: new Map(trackedNodes.map(node => [node.name, node]))};
	// At equal times, log lines come before the ends of logs.
	const steps = [
		...log.observations.filter(({kind}) => kind in FOLLOW),
		...ends,
		...trackedNodes
			.filter(({hasLog}) => hasLog)
			.map(({name, untilMs}) => ({node: name, atMs: untilMs + 1000})),
	].sort(byTime);
	for (const step of steps) {
		const node = sweep.nodes.get(step.node);
		if (node === undefined) {
			continue;
		}
		if ('kind' in step) {
			FOLLOW[step.kind]?.(node, step, sweep);
		} else if ('how' in step) {
			followEnd(node, step);
		} else {
			followEndOfLog(node, step.atMs, sweep);
		}
	}
	return new Map(trackedNodes.map(({name, states}) => [name, states]));
}

function followEnd(node: TrackedNode, {atMs, how}: NodeStop): void {
	setNodeState(
		node,
		atMs,
		how === 'unknown' && !isAway(latestNodeState(node).status)
			? UNKNOWN
			: {status: 'down', members: [], isOrderly: how === 'shutdown'},
	);
}

/** Makes the state of a node without quorum unknown when its log ends, unless a peer still shows it out or all logs end within a minute. */
function followEndOfLog(node: TrackedNode, atMs: number, {nodes}: Sweep): void {
	const isWitnessed = [...nodes.values()].some(
		peer => peer.untilMs > atMs && latestNodeState(peer).members?.includes(node.nodeid) === false,
	);
	const {status} = latestNodeState(node);
	if ((status === 'no-quorum' || status === 'starting') && !isWitnessed) {
		const isLast = [...nodes.values()].every(({untilMs}) => untilMs < atMs + 60_000);
		setNodeState(node, atMs, isLast ? {} : UNKNOWN);
	}
}

const followMembership: Follow = (node, observation, sweep) => {
	const {atMs, nodes, joined = [], left = []} = observation;
	const before = latestNodeState(node);
	const everybody = nodeidsIn(sweep.log.members);
	const members =
		nodes ?? difference(uniq([node.nodeid, ...(before.members ?? everybody), ...joined]), left);
	const isStart = joined.includes(node.nodeid) && members.length === 1;
	const isQuorate = quorumAfter(node, {...observation, nodes: members}, sweep);
	setNodeState(node, atMs, {
		members,
		status: statusOf(isQuorate, {isStart, before: before.status}),
	});
	tellPeers(node, observation, sweep);
};

function statusOf(
	isQuorate: boolean | null,
	{isStart, before}: {readonly isStart: boolean; readonly before: NodeStatus},
): NodeStatus {
	if (isQuorate === true) {
		return 'quorate';
	}
	if (isStart || before === 'starting' || before === 'down') {
		return isQuorate === null && !isStart ? 'unknown' : 'starting';
	}
	return isQuorate === null ? 'unknown' : 'no-quorum';
}

/** Whether the node has quorum after a membership change. votequorum logs only changes, and if its lines were left out, the votes are counted. */
function quorumAfter(node: TrackedNode, observation: Observation, {log}: Sweep): boolean | null {
	const {atMs, nodes: members = [], left = []} = observation;
	const near = linesOfNode(log, node.name)(atMs - 1000, atMs + 1500);
	const quorumLine = near.findLast(isKind('quorum', 'quorum-lost'));
	const isOnlyChange = onlyKind(near, 'membership').length === 1;
	if (quorumLine !== undefined && isOnlyChange) {
		return quorumLine.kind === 'quorum';
	}
	const {status} = latestNodeState(node);
	const isCounted = hasKind(near, 'members');
	const isKnown =
		!['unknown', 'out'].includes(status) &&
		!hasJumped(node, observation) &&
		!isGuessedLoss(node, observation, log);
	if (isCounted && isKnown) {
		return status === 'quorate';
	}
	const hasKeptQuorum = (): boolean => isCounted || keptQuorumAfterWait(node, atMs, log);
	// Half of the nodes keep quorum with two_node, a tie-breaker or a quorum device.
	return wouldHaveQuorum(members, log) ?? (left.length > 0 && hasKeptQuorum() ? true : null);
}

/** Whether the node counted its votes after waiting for the QDevice, and logged no loss of quorum. */
const keptQuorumAfterWait = (node: TrackedNode, atMs: number, log: ClusterLog): boolean =>
	!isAway(latestNodeState(node).status) &&
	linesOfNode(log, node.name)(atMs + 1, atMs + QDEVICE_MS).find(
		isKind('members', 'membership', 'quorum-lost'),
	)?.kind === 'members';

/** Whether the node's lack of quorum was only inferred from its members. That guess does not outlast a join. */
function isGuessedLoss(
	node: TrackedNode,
	{atMs, joined = []}: Observation,
	log: ClusterLog,
): boolean {
	const sinceMs = node.states.findLast(({status}) => status === 'quorate')?.atMs ?? -Infinity;
	return (
		latestNodeState(node).status === 'no-quorum' &&
		joined.length > 0 &&
		!loggedBy(log, node.name)('quorum-lost', sinceMs, atMs)
	);
}

/** Members that appear without having joined show that lines were cut out in between. */
const hasJumped = (node: TrackedNode, {nodes = [], joined = []}: Observation): boolean =>
	nodes.some(id => !joined.includes(id) && latestNodeState(node).members?.includes(id) === false);

/** Applies one node's membership to the peers that logged none of their own. */
function tellPeers(node: TrackedNode, observation: Observation, sweep: Sweep): void {
	const {atMs, left = []} = observation;
	const {status, members} = latestNodeState(node);
	// With short timeouts, a peer can die within moments of the last membership that both logged.
	const previous = itemsBetween(node.formed, atMs - TOGETHER_MS, atMs - 1).at(-1)?.ring;
	const isSilent = ({formed}: TrackedNode): boolean => {
		const latest = formedWith(formed, atMs).at(-1);
		return latest === undefined || (previous !== undefined && latest.ring === previous);
	};
	const silent = [...sweep.nodes.values()].filter(peer => peer !== node && isSilent(peer));
	for (const peer of silent) {
		if (members?.includes(peer.nodeid) === true) {
			// A member list that was only inferred does not bring an absent node back.
			const isNamed =
				observation.nodes !== undefined || observation.joined?.includes(peer.nodeid) === true;
			if (isNamed || !isAway(latestNodeState(peer).status)) {
				setNodeState(peer, atMs, {status, members});
			}
		} else if (left.includes(peer.nodeid) && !isAway(latestNodeState(peer).status)) {
			setNodeState(peer, atMs, lostBy(node, {peer, observation}, sweep));
		}
	}
}

function lostBy(
	node: TrackedNode,
	{peer, observation}: {readonly peer: TrackedNode; readonly observation: Observation},
	{log, nodes}: Sweep,
): StateChange {
	const {status, members} = latestNodeState(node);
	const {atMs} = observation;
	const isOrderly = leftOrderly(peer, observation, log);
	// The others may hold quorum among themselves, or with a quorum device, unless they lost this peer too.
	const others = nodeidsIn(
		[...nodes.values()].filter(
			({formed}) => !formedWith(formed, atMs).some(({left = []}) => left.includes(peer.nodeid)),
		),
	).filter(id => !(members ?? [node.nodeid]).includes(id));
	const mayBeQuorate = isAway(status) && wouldHaveQuorum(others, log) === true;
	return mayBeQuorate && !isOrderly ? UNKNOWN : {status: 'out', members: null, isOrderly};
}

/** Whether a node left in an orderly way. It then notifies its peers, so corosync neither waits for the token nor reports a failure. */
function leftOrderly(
	{name, nodeid}: TrackedNode,
	{node, atMs}: Observation,
	log: ClusterLog,
): boolean {
	const all = log.between(atMs - 30_000, atMs + 1500);
	const near = onlyOfNode(all, node);
	if (all.some(line => line.node === name && isForced(line))) {
		return false;
	}
	if (near.some(({kind, nodes = []}) => kind === 'peer-stopped' && nodes.includes(nodeid))) {
		return true;
	}
	return (
		near.some(({kind, atMs: when}) => kind === 'synced' && when >= atMs) &&
		!near.some(
			({kind, atMs: when}) => kind === 'went-silent' || (SIGNS_OF_FAILURE.has(kind) && when < atMs),
		)
	);
}

const SIGNS_OF_FAILURE: ReadonlySet<LogEventKind> = new Set([
	'token-lost',
	'token-late',
	'link-down',
	'stall',
]);

const followQuorum: Follow = (node, {kind, atMs}, {nodes, log}) => {
	const {status: before, members} = latestNodeState(node);
	if (kind === 'quorum-lost' && ['down', 'starting'].includes(before)) {
		return;
	}
	if (kind === 'quorum-lost' && hasJustStarted(node, atMs, log)) {
		setNodeState(node, atMs, {status: 'starting'});
		return;
	}
	const status = kind === 'quorum' ? 'quorate' : 'no-quorum';
	setNodeState(node, atMs, {status, ...(before === 'down' && {members: null})});
	// A quorum device changes the answer for all members without a new membership.
	const isOfRing = formedWith(node.formed, atMs).length > 0;
	for (const peer of isOfRing ? [] : nodes.values()) {
		if (!peer.isWitness && members?.includes(peer.nodeid) === true) {
			setNodeState(peer, atMs, {status});
		}
	}
};

/** Pacemaker's daemons have asked corosync for its quorum this long after their start. */
const FIRST_QUORUM_MS = 10_000;

/** Pacemaker also logs "Quorum lost" if it starts without quorum. */
const hasJustStarted = (node: TrackedNode, atMs: number, log: ClusterLog): boolean =>
	latestNodeState(node).status === 'unknown' &&
	loggedBy(log, node.name)('pacemaker-started', atMs - FIRST_QUORUM_MS, atMs);

/** Sets a node to `starting`, or to unknown if its log was filtered. A full log shows corosync's one-node membership, or why it cannot form one. */
const followStart: Follow = (node, {atMs}, {log}) => {
	const isFiltered =
		node.untilMs > atMs + START_MS &&
		!linesOfNode(log, node.name)(atMs, atMs + START_MS).some(showsStart);
	setNodeState(node, atMs, isFiltered ? UNKNOWN : {status: 'starting', members: []});
};

const START_MS = 60_000;

const AFTER_A_START: ReadonlySet<LogEventKind> = new Set([
	'membership',
	'members',
	'quorum',
	'quorum-lost',
	'not-quorate',
	'waiting-for-all',
	'link-chosen',
	'cannot-send',
	'key-differs',
	'start-failed',
	'settings-refused',
]);

const showsStart = ({kind, what = ''}: Observation): boolean =>
	AFTER_A_START.has(kind) || (kind !== 'daemon-started' && what.startsWith('corosync'));

/** Sets a booting node to `down`. If no log has corosync’s lines, none would show it rejoin, so its state becomes unknown instead. */
const followBoot: Follow = (node, {atMs}, {nodes}) => {
	const isWatched = [...nodes.values()].some(({isWitness}) => isWitness);
	if (latestNodeState(node).status !== 'unknown') {
		setNodeState(node, atMs, isWatched ? {status: 'down', members: []} : UNKNOWN);
	}
};

const followStop: Follow = (node, {kind, atMs, what}, sweep) => {
	const {log} = sweep;
	if (what === 'corosync') {
		const near = linesOfNode(log, node.name)(atMs - 5000, atMs + 5000);
		const isOrderly = (kind === 'daemon-stopped' || near.some(isStop)) && !near.some(isForced);
		setNodeState(node, atMs, {status: 'down', members: [], isOrderly});
		forgetUnwitnessed(node, atMs, sweep);
	}
};

const isStop = isKind('daemon-stopped', 'shutdown');
/** These events show that a stop was forced. corosync logs the same shutdown lines then as for a planned stop. */
const isForced = isKind('settings-refused', 'daemon-died', 'fence-reason', 'start-failed');

const followReset: Follow = (node, {atMs}) => {
	setNodeState(node, atMs, {status: 'down', members: []});
};

const FOLLOW: Partial<Record<LogEventKind, Follow>> = {
	membership: followMembership,
	quorum: followQuorum,
	'quorum-lost': followQuorum,
	'not-quorate': followRefusal,
	boot: followBoot,
	'daemon-started': followStart,
	'daemon-stopped': followStop,
	'daemon-died': followStop,
	'daemon-away': followStop,
	'watchdog-expired': followReset,
	'was-fenced': followReset,
	'pacemaker-stopped': followPacemakerStop,
	'peer-lost': followNamed,
	'peer-back': followNamed,
	fencing: followFencing,
	fenced: followNamed,
};
