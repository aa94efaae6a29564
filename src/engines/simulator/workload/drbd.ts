/**
 * A node of a DRBD 9 resource. Whoever runs a guest on it is Primary and writes, twice a second, to every copy that is connected.
 * Each node knows the generations of its data. If two copies each have writes that the other lacks, they find out as they connect
 * again: split brain.
 */
import {hasQuorum, outdatesCopies} from '../../../model/cluster/drbd/quorum.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {StoreState} from '../../interface/history.types.ts';
import {connectionOf} from '../../../model/network/queries/drbd-connections.ts';
import type {DrbdResource, StackEnd} from '../../../model/network/workload.types.ts';
import type {Host} from '../hosts/host.ts';
import type {World} from '../world.ts';
import type {LostPeer, PeerFencing} from './drbd-fencing.ts';
import {
	afterResync,
	afterWrite,
	type Generations,
	haveDiverged,
	lacksWrites,
} from './drbd-generations.ts';
import {addProcess, type DaemonLogic, type Process} from './process.ts';
import {PATIENCE_MS, storeVoice, type StoreVoice, WRITE_INTERVAL_MS} from './store-voice.ts';
import {devicesOfEnds} from '../../../model/workload/storage/kind.ts';

/** The time from loading the resource to its first connection attempt. */
const START_MS = 500;

/**
 * The time after which an admin is assumed to resolve a split brain (`drbdadm connect --discard-my-data`), so that
 * later scenarios start healthy.
 */
const RESOLVED_MS = 5000;

/** The time after which TCP retransmits a lost segment (Linux, TCP_RTO_MIN). */
const RETRANSMIT_MS = 200;

const HEADER_BYTES = 16 + 40;
const BLOCK_BYTES = 4096;

type Message = {
	readonly kind:
		| 'connect'
		| 'welcome'
		| 'ping'
		| 'pong'
		| 'write'
		| 'written'
		| 'resync'
		| 'outdate'
		| 'goodbye';
	readonly from: DeviceId;
	readonly to: DeviceId;
	/** The nodes that the sender is connected to. */
	readonly sees: readonly DeviceId[];
	/** What the sender's copy has, for a `write` what it will have, and for `outdate` what a Primary has. */
	readonly generations: Generations;
};

type Peer = {
	readonly end: StackEnd;
	readonly hasCopy: boolean;
	state: 'away' | 'connected' | 'outdated';
	heardMs: number;
	sees: readonly DeviceId[];
	triedMs: number;
	/** The time at which the unanswered ping was sent. */
	askedMs: number | null;
	/** The time at which the oldest unconfirmed write was sent. */
	waitingSinceMs: number | null;
	/** The generations in its last message. */
	generations: Generations | null;
};

export type DrbdPart = {
	readonly resource: DrbdResource;
	readonly localEnd: StackEnd;
	/** Returns the disks that guests on this node write now, or `null` if the design names no guest. */
	readonly written: () => readonly string[] | null;
	readonly fencing: PeerFencing;
};

type Node = DrbdPart & {
	readonly process: Process;
	readonly peers: readonly Peer[];
	readonly hasCopy: boolean;
	readonly metadata: Metadata;
	/** The generations of the write that is under way. They become this copy's when a peer confirms it. */
	writing: Generations;
	hasQuorum: boolean;
	/** Whether the `fencing` policy suspends this node's writes, or its copy is fenced or outdated. */
	isSuspended: boolean;
	splitSinceMs: number | null;
	readonly voice: StoreVoice;
};

export function addDrbdNode(world: World, host: Host, part: DrbdPart) {
	// The metadata on the disk, which outlives every restart.
	const metadata: Metadata = {generations: new Map(), elsewhere: new Map()};
	addProcess(world, host, {
		name: part.resource.store,
		startMs: START_MS,
		begin: process => run(process, part, metadata),
	});
	return {isOutdated: (disk: string) => isOutdated(metadata, disk)};
}

type Metadata = {
	generations: Generations;
	/** What Primaries have written that this copy reaches only through a tie-breaker. */
	elsewhere: Generations;
};

/** An outdated copy cannot be promoted until it has caught up. */
const isOutdated = ({generations, elsewhere}: Metadata, disk: string): boolean =>
	lacksWrites(generations, elsewhere, disk);

function run(process: Process, part: DrbdPart, metadata: Metadata): DaemonLogic {
	const {nodes, copies} = part.resource;
	const peers = nodes.map((end, index): Peer => ({
		end: connectionOf(part.resource, [part.localEnd, end])[1],
		hasCopy: index < copies,
		state: 'away',
		heardMs: process.world.nowMs,
		sees: [],
		triedMs: -Infinity,
		askedMs: null,
		waitingSinceMs: null,
		generations: null,
	}));
	const isOwn = ({end}: Peer): boolean => end.device === part.localEnd.device;
	const node: Node = {
		...part,
		process,
		peers: peers.filter(peer => !isOwn(peer)),
		hasCopy: peers.some(peer => isOwn(peer) && peer.hasCopy),
		metadata,
		writing: metadata.generations,
		hasQuorum: false,
		isSuspended: false,
		splitSinceMs: null,
		voice: storeVoice(process, part.resource.store),
	};
	const beat = (): void => {
		process.timers.arm('beat', WRITE_INTERVAL_MS, beat);
		tick(node);
	};
	recordState(node, 'blocked');
	beat();
	const end = (): void => {
		recordState(node, 'blocked');
	};
	return {
		receive: body => {
			hear(node, body as Message);
		},
		refused: body => {
			const {to} = body as Message;
			const peer = node.peers.find(candidate => candidate.end.device === to);
			if (peer?.state === 'connected') {
				lose(node, peer);
			}
		},
		stop: () => {
			for (const peer of connected(node)) {
				send(node, peer, 'goodbye');
			}
			end();
		},
		killed: end,
	};
}

const connected = ({peers}: Pick<Node, 'peers'>): readonly Peer[] =>
	peers.filter(({state}) => state === 'connected');

function send(node: Node, peer: Peer, kind: Message['kind']): void {
	const {process, localEnd} = node;
	const message: Message = {
		kind,
		from: localEnd.device,
		to: peer.end.device,
		sees: connected(node).map(({end}) => end.device),
		generations: kind === 'write' ? node.writing : node.metadata.generations,
	};
	const bytes = HEADER_BYTES + (kind === 'write' ? Math.min(BLOCK_BYTES, mtuOf(node, peer)) : 0);
	process.unicast({address: peer.end.address}, message, bytes);
}

/** Returns the payload of a full TCP segment. */
function mtuOf({process, resource, localEnd}: Node, peer: Peer): number {
	const [from] = connectionOf(resource, [localEnd, peer.end]);
	const port = process.host.server.ports.find(({name}) => name === from.port);
	return (port?.mtuBytes ?? 1500) - HEADER_BYTES;
}

function hear(node: Node, message: Message): void {
	const {kind, from, sees} = message;
	const peer = node.peers.find(({end}) => end.device === from);
	if (peer === undefined) {
		return;
	}
	peer.sees = sees;
	peer.heardMs = node.process.world.nowMs;
	peer.askedMs = null;
	switch (kind) {
		case 'connect':
			send(node, peer, 'welcome');
			completeHandshake(node, peer, message);
			break;
		case 'welcome':
			completeHandshake(node, peer, message);
			break;
		case 'ping':
			send(node, peer, 'pong');
			break;
		case 'write':
			catchUp(node, peer, message);
			send(node, peer, 'written');
			break;
		case 'written':
			catchUp(node, peer, message);
			endWait(node, peer);
			break;
		case 'resync':
			catchUp(node, peer, message);
			break;
		case 'outdate':
			hearOfPrimary(node, message);
			break;
		case 'goodbye':
			lose(node, peer);
			peer.state = 'outdated';
			break;
		case 'pong':
			break;
	}
}

/** A copy that learns of a Primary behind the tie-breaker outdates itself (drbd_receiver.c, far_away_change). */
function hearOfPrimary(node: Node, {from, generations}: Message): void {
	const {metadata} = node;
	if (node.hasCopy) {
		metadata.elsewhere = afterResync(metadata.elsewhere, generations);
		return;
	}
	metadata.generations = afterResync(metadata.generations, generations);
	connected(node)
		.filter(({hasCopy, end}) => hasCopy && end.device !== from)
		.forEach(copy => send(node, copy, 'outdate'));
}

function completeHandshake(node: Node, peer: Peer, message: Message): void {
	catchUp(node, peer, message);
	if (peer.hasCopy && node.hasCopy) {
		node.fencing.release(node.localEnd.device, peer.end.device);
	}
	peer.state = 'connected';
	peer.waitingSinceMs = null;
}

/** Takes a peer's newer data, and passes it on to the copies that this peer does not see. The time for a resync is not simulated. */
function catchUp(node: Node, peer: Peer, {kind, generations, sees}: Message): void {
	const {metadata, resource} = node;
	if (generations === peer.generations || !(peer.hasCopy || kind === 'write')) {
		return;
	}
	peer.generations = generations;
	const isHandshake = ['connect', 'welcome'].includes(kind);
	// Two Primaries that are connected write one generation together.
	const isShared = resource.allowsTwoPrimaries && !isHandshake;
	if (node.hasCopy && !isShared && haveDiverged(metadata.generations, generations)) {
		node.splitSinceMs ??= node.process.world.nowMs;
	}
	const before = metadata.generations;
	metadata.generations = afterResync(before, generations);
	if (metadata.generations !== before && node.hasCopy) {
		passOn(node, [peer.end.device, ...(isHandshake ? [] : sees)]);
	}
}

function passOn(node: Node, upToDate: readonly DeviceId[]): void {
	for (const peer of connected(node)) {
		if (peer.hasCopy && !upToDate.includes(peer.end.device)) {
			send(node, peer, 'resync');
		}
	}
}

/** Drops a peer, and pings the others to confirm quorum before the next write (drbd_check_peers_new_current_uuid). */
function lose(node: Node, peer: Peer): void {
	peer.state = 'away';
	endWait(node, peer);
	peer.askedMs = null;
	for (const other of connected(node)) {
		other.askedMs ??= node.process.world.nowMs;
		ping(node, other);
	}
}

function endWait({resource, voice}: Node, peer: Peer): void {
	if (peer.waitingSinceMs !== null && !resource.isAsynchronous) {
		voice.noteWrite(peer.waitingSinceMs);
	}
	peer.waitingSinceMs = null;
}

function tick(node: Node): void {
	const {process, resource, peers} = node;
	const {nowMs} = process.world;
	for (const peer of peers) {
		if (peer.state === 'connected') {
			keepAlive(node, peer);
			if (peer.waitingSinceMs !== null) {
				// TCP retransmits until the write is acknowledged or DRBD drops the connection.
				send(node, peer, 'write');
			}
		} else if (nowMs - peer.triedMs >= resource.connectIntervalMs) {
			peer.triedMs = nowMs;
			send(node, peer, 'connect');
		}
	}
	node.hasQuorum = mayWrite(node);
	const disks = node.hasQuorum ? disksToWrite(node) : [];
	const isBarred = disks.some(disk => isOutdated(node.metadata, disk));
	node.isSuspended =
		isBarred ||
		(disks.length > 0 && !node.fencing.allows(node.localEnd.device, disks, lostPeers(node)));
	if (disks.length > 0 && !node.isSuspended && peers.every(({askedMs}) => askedMs === null)) {
		write(node, disks);
	}
	reportState(node);
}

function lostPeers({peers}: Node): readonly LostPeer[] {
	return peers
		.filter(({hasCopy, state}) => hasCopy && state !== 'connected')
		.map(({end, heardMs, state}) => ({
			device: end.device,
			heardMs,
			isOutdated: state === 'outdated',
		}));
}

/**
 * Pings a peer after ping-int of silence, and drops it after ping-timeout without an answer (drbd_receiver.c,
 * drbd_ack_receiver).
 */
function keepAlive(node: Node, peer: Peer): void {
	const {pingIntervalMs, pingTimeoutMs} = node.resource;
	const {nowMs} = node.process.world;
	if (peer.askedMs !== null && nowMs - peer.askedMs >= pingTimeoutMs) {
		lose(node, peer);
	} else if (nowMs - peer.heardMs >= pingIntervalMs && peer.askedMs === null) {
		peer.askedMs = nowMs;
		ping(node, peer);
	}
}

function ping(node: Node, peer: Peer): void {
	if (peer.askedMs !== null && peer.state === 'connected') {
		send(node, peer, 'ping');
		node.process.timers.arm(`ping ${peer.end.device}`, RETRANSMIT_MS, () => {
			ping(node, peer);
		});
	}
}

function mayWrite({peers, hasCopy, hasQuorum: had, resource}: Node): boolean {
	const {nodes, copies, quorum} = resource;
	const count = (state: Peer['state'], withCopy: boolean): number =>
		peers.filter(peer => peer.state === state && peer.hasCopy === withCopy).length;
	return hasQuorum(
		{copies, quorum, diskless: nodes.length - copies},
		{
			copies: count('connected', true) + (hasCopy ? 1 : 0),
			diskless: count('connected', false) + (hasCopy ? 0 : 1),
			outdated: count('outdated', true),
		},
		had,
	);
}

/**
 * Returns the disks that this node writes; `all` stands for the whole resource. Without guests, a manager such as drbd-reactor is assumed to promote
 * the first of the connected nodes. With quorum off (0), it first waits until the node has met every other copy, as `drbdadm wait-connect` does.
 */
function disksToWrite(node: Node): readonly string[] {
	const {resource, localEnd, written, hasCopy} = node;
	const disks = written();
	if (disks !== null) {
		return disks.length > 0 && resource.allowsTwoPrimaries ? ['all'] : disks;
	}
	if (resource.quorum === 0 && node.peers.some(peer => peer.hasCopy && peer.generations === null)) {
		return [];
	}
	const order = devicesOfEnds(resource.nodes);
	// A promotion needs the consent of every peer, and one that still sees the Primary refuses.
	const known = connected(node).flatMap(({end, sees}) => [end.device, ...sees]);
	const hasEarlierNode = known.some(
		device => order.indexOf(device) < order.indexOf(localEnd.device),
	);
	return hasCopy && (resource.allowsTwoPrimaries || !hasEarlierNode) ? ['all'] : [];
}

/** Starts the next write once every connected copy has confirmed the previous one. */
function write(node: Node, disks: readonly string[]): void {
	const copies = node.peers.filter(({hasCopy}) => hasCopy);
	if (copies.some(({waitingSinceMs}) => waitingSinceMs !== null)) {
		return;
	}
	const {metadata, localEnd, resource} = node;
	const reached = connected({peers: copies});
	node.writing =
		reached.length < copies.length
			? afterWrite(metadata.generations, localEnd.device, disks)
			: metadata.generations;
	if (reached.length === 0) {
		metadata.generations = node.writing;
		if (outdatesCopies(resource)) {
			connected(node).forEach(tieBreaker => send(node, tieBreaker, 'outdate'));
		}
	}
	for (const peer of reached) {
		peer.waitingSinceMs = node.process.world.nowMs;
		send(node, peer, 'write');
	}
}

function reportState(node: Node): void {
	const {process, peers, resource} = node;
	const {nowMs} = process.world;
	if (node.splitSinceMs !== null && nowMs - node.splitSinceMs >= RESOLVED_MS) {
		node.splitSinceMs = null;
	}
	const isHeldUp =
		!resource.isAsynchronous &&
		peers.some(({waitingSinceMs}) => nowMs - (waitingSinceMs ?? nowMs) > PATIENCE_MS);
	const isRefused = !node.hasQuorum && resource.onNoQuorum === 'io-error';
	recordState(
		node,
		node.splitSinceMs !== null
			? 'split-brain'
			: isRefused
				? 'failed'
				: node.hasQuorum && !isHeldUp && !node.isSuspended
					? 'available'
					: 'blocked',
	);
}

function recordState(node: Node, state: StoreState): void {
	const {localEnd, hasCopy} = node;
	const reached = connected(node).filter(peer => peer.hasCopy);
	const members = [...(hasCopy ? [localEnd.device] : []), ...reached.map(({end}) => end.device)];
	const waits = node.resource.isAsynchronous
		? []
		: node.peers.flatMap(peer => peer.waitingSinceMs ?? []);
	node.voice.say(state, members, waits.length === 0 ? undefined : Math.min(...waits));
}
