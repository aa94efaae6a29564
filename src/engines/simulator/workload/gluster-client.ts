/** A server that has a replicated volume mounted and writes to one file of it, twice a second. */
import {isSplitBrain, mayWrite, mendable, type Blames} from '../../../model/cluster/gluster/afr.ts';
import type {GlusterVolume, StackEnd} from '../../../model/network/workload.types.ts';
import type {StoreState} from '../../interface/history.types.ts';
import type {Host} from '../hosts/host.ts';
import {simulatedHostOf, type World} from '../world.ts';
import {mayBeWrittenApart} from '../../../model/workload/storage/gluster.ts';
import {MESSAGE_BYTES, type BrickAnswer, type BrickRequest} from './gluster-brick.ts';
import {
	advanceConnection,
	beginsToOpen,
	type BrickConnection,
	createConnection,
	drawDropMs,
	markConnected,
} from './gluster-connection.ts';
import {addProcess, type DaemonLogic, type Process} from './process.ts';
import {PATIENCE_MS, storeVoice, type StoreVoice, WRITE_INTERVAL_MS} from './store-voice.ts';

/** The time from starting the mount to its first connection; the live lab waits for glusterd too. */
const START_MS = 3000;

/** The interval at which a lost connection is retried (rpc/rpc-lib/src/rpc-clnt.c). */
const RECONNECT_MS = 3000;

/** After this long with a file in split brain the writer goes on with another file. */
const NEW_FILE_MS = 5000;

const NONE: readonly number[] = [];
const NOBODY: ReadonlySet<number> = new Set();
const NO_BLAMES: Blames = new Map();

/** The client's state for one brick. Bricks go by their index in the volume, and one "blames" those that have missed a write. */
type Link = BrickConnection & {
	lastWrite?: RequestFields;
	/** The newest request that it answered. */
	answered: number;
	blamed: ReadonlySet<number>;
};

type Client = {
	readonly process: Process;
	readonly volume: GlusterVolume;
	readonly localEnd: StackEnd;
	readonly links: readonly Link[];
	readonly dropsAfterMs: number;
	/** The connected bricks. The set is replaced whenever it changes. */
	reached: ReadonlySet<number>;
	/** The number of the client's latest request. */
	number: number;
	/** Other programs' requests that the bricks have not answered yet, oldest first. */
	readonly requests: {readonly number: number; readonly done: RequestDone}[];
	/** The time at which a split brain was seen, or `null`. */
	splitSinceMs: number | null;
	/** The bricks that have the last write of this server's guests. No guest can have started while there are none. */
	written: ReadonlySet<number>;
	lastReported: {readonly state: StoreState; readonly reached: ReadonlySet<number>} | null;
	readonly voice: StoreVoice;
	/** The same server's mounts of the other replica sets of a distributed volume. */
	readonly otherSets: () => readonly GlusterMount[];
};

/** Gets the bricks that took part in a request. */
type RequestDone = (reached: ReadonlySet<number>) => void;

/** The mount as other programs of the same server use it. */
export type GlusterMount = {
	/** A request ends when every connected brick has answered it or has been given up. */
	readonly request: (done: RequestDone) => void;
	readonly isHeldUp: () => boolean;
	readonly state: () => StoreState;
};

export function addGlusterClient(
	world: World,
	host: Host,
	part: Pick<Client, 'volume' | 'localEnd' | 'otherSets'>,
): GlusterMount {
	let mounted: Client | null = null;
	addProcess(world, host, {
		name: `gluster:${part.volume.name}`,
		startMs: START_MS,
		begin: process => {
			const client = createClient(process, part);
			mounted = client;
			return run(client, () => {
				mounted = null;
				// A server that goes down ends its guests before its mounts.
				if (host.device.powered && host.ending === null) {
					client.reached = NOBODY;
					refuseWrites(client);
				}
				client.requests.splice(0).forEach(({done}) => done(NOBODY));
			});
		},
	});
	return {
		request: done => (mounted === null ? done(NOBODY) : request(mounted, done)),
		isHeldUp: () => mounted !== null && isHeldUp(mounted),
		state: () => mounted?.lastReported?.state ?? 'blocked',
	};
}

function createClient(
	process: Process,
	{volume, localEnd, otherSets}: Pick<Client, 'volume' | 'localEnd' | 'otherSets'>,
): Client {
	const {world, host} = process;
	const prng = world.prng.fork(`${process.name} ${localEnd.device} ${world.nowMs}`);
	const links = volume.bricks.map(({device, address}): Link => {
		const [from, to] = [
			{host, address: localEnd.address},
			{host: simulatedHostOf(world, device), address},
		];
		return {...createConnection({world, from, to, prng}), answered: 0, blamed: NOBODY};
	});
	return {
		process,
		volume,
		localEnd,
		otherSets,
		links,
		dropsAfterMs: drawDropMs(volume.pingTimeoutMs, world.seed, prng),
		reached: NOBODY,
		number: 0,
		requests: [],
		splitSinceMs: null,
		written: NOBODY,
		lastReported: null,
		voice: storeVoice(process, `gluster:${volume.name}`),
	};
}

function run(client: Client, unmount: () => void): DaemonLogic {
	const {process, links} = client;
	const beat = (): void => {
		process.timers.arm('write', WRITE_INTERVAL_MS, beat);
		followTimers(client);
		reportState(client);
		write(client);
	};
	const reconnect = (): void => {
		process.timers.arm('reconnect', RECONNECT_MS, reconnect);
		links.forEach((link, brick) => {
			if (beginsToOpen(link)) {
				ask(client, brick, {kind: 'hello'});
			}
		});
	};
	reconnect();
	beat();
	return {
		receive: body => {
			hear(client, body as BrickAnswer);
		},
		refused: body => {
			disconnect(client, (body as BrickRequest).brick);
		},
		stop: unmount,
		killed: unmount,
	};
}

function request(client: Client, done: RequestDone): void {
	client.number += 1;
	client.requests.push({number: client.number, done});
	client.links.forEach((link, brick) => {
		if (link.connected) {
			link.waitingSinceMs ??= client.process.world.nowMs;
			ask(client, brick, {kind: 'hello'});
		}
	});
	finishRequests(client);
}

function finishRequests(client: Client): void {
	const {requests, links} = client;
	for (let [first] = requests; first !== undefined; [first] = requests) {
		const {number, done} = first;
		if (links.some(({connected, answered}) => connected && answered < number)) {
			return;
		}
		requests.shift();
		done(client.reached);
	}
}

const isHeldUp = ({links, process: {world}}: Client): boolean =>
	links.some(({waitingSinceMs}) => world.nowMs - (waitingSinceMs ?? world.nowMs) > PATIENCE_MS);

type RequestFields = Pick<BrickRequest, 'kind'> & Partial<Pick<BrickRequest, 'missed' | 'mended'>>;

function ask(
	{process, volume, localEnd, number}: Client,
	brick: number,
	{kind, missed = NONE, mended = NONE}: RequestFields,
): void {
	const end = volume.bricks[brick];
	if (end === undefined) {
		return;
	}
	const {address} = localEnd;
	const request: BrickRequest = {
		volume: volume.name,
		brick,
		address,
		number,
		kind,
		missed,
		mended,
	};
	process.unicast({address: end.address, daemon: 'glusterd'}, request, MESSAGE_BYTES);
}

function hear(client: Client, {brick, number, blamed}: BrickAnswer): void {
	const link = client.links[brick];
	if (link === undefined) {
		return;
	}
	if (!link.connected) {
		markConnected(link);
		client.reached = reachedBy(client);
	}
	link.answered = Math.max(link.answered, number);
	link.blamed = blamed.length === 0 ? NOBODY : new Set(blamed);
	if (link.answered === client.number) {
		client.voice.noteWrite(link.waitingSinceMs ?? Infinity);
		link.waitingSinceMs = null;
		link.lost = null;
	}
	finishRequests(client);
}

function disconnect(client: Client, brick: number): void {
	const link = client.links[brick];
	if (link !== undefined) {
		link.connected = false;
		link.opening = null;
		client.voice.noteWrite(link.waitingSinceMs ?? Infinity);
		link.waitingSinceMs = null;
		client.reached = reachedBy(client);
		finishRequests(client);
	}
}

/** Sends again what is lost, and drops a brick that has not answered its ping, so that writes continue without it. */
function followTimers(client: Client): void {
	client.links.forEach((link, brick) => {
		const action = advanceConnection(link, client.dropsAfterMs);
		if (action === 'drops') {
			disconnect(client, brick);
		} else if (action !== null) {
			const lost = action === 'repeats-request' ? link.lastWrite : undefined;
			ask(client, brick, lost ?? {kind: 'hello'});
		}
	});
}

/** Starts the next write once every connected brick has confirmed the previous one. */
function write(client: Client): void {
	const {links, volume, process, reached} = client;
	const isBusy = links.some(({waitingSinceMs}) => waitingSinceMs !== null);
	if (isBusy || !mayWrite(reached, ruleOf(volume)) || client.splitSinceMs !== null) {
		return;
	}
	client.number += 1;
	const mended = mendable(blamesOf(client), arbiterOf(volume));
	const missed =
		reached.size === links.length
			? NONE
			: links.flatMap((_, brick) => (reached.has(brick) ? [] : [brick]));
	for (const brick of reached) {
		const link = links[brick];
		if (link !== undefined) {
			link.waitingSinceMs = process.world.nowMs;
			link.lastWrite = {kind: 'write', missed};
		}
		const mendedHere = mended.flatMap(([from, blamed]) => (from === brick ? [blamed] : []));
		ask(client, brick, {kind: 'write', missed, mended: mendedHere});
	}
}

/** Reports the state of the client's writes: completed, delayed, refused, or in split brain. */
function reportState(client: Client): void {
	const {links, volume, process, reached} = client;
	const {nowMs} = process.world;
	// With quorum, the good copy is on a brick that this client does not reach.
	const lacksGoodCopy = isSplitBrain(blamesOf(client), arbiterOf(volume));
	if (client.splitSinceMs === null && lacksGoodCopy && mayBeWrittenApart(volume)) {
		client.splitSinceMs = nowMs;
	} else if (client.splitSinceMs !== null && nowMs - client.splitSinceMs >= NEW_FILE_MS) {
		client.splitSinceMs = null;
		links.forEach((link, brick) => {
			link.blamed = NOBODY;
			ask(client, brick, {kind: 'renew'});
		});
	}
	if (client.splitSinceMs !== null) {
		recordState(client, 'split-brain');
	} else if (!mayWrite(reached, ruleOf(volume)) || (lacksGoodCopy && !reachesOwnWrites(client))) {
		// A write does not wait for dropped bricks, but ends with ENOTCONN (afr-transaction.c, afr_quorum_errno).
		refuseWrites(client);
	} else {
		client.written = reached;
		recordState(client, isHeldUp(client) || lacksGoodCopy ? 'blocked' : 'available');
	}
}

/** A guest has a file of its own, so it does not fail for what other servers' writes have missed. */
const reachesOwnWrites = ({written, reached, volume}: Client): boolean =>
	[...written].some(brick => reached.has(brick) && brick !== arbiterOf(volume));

function refuseWrites(client: Client): void {
	recordState(client, client.written.size > 0 ? 'failed' : 'blocked');
}

/** A write needs every replica set. Each set reports its own split brain. */
function recordState(client: Client, own: StoreState): void {
	const others = client.otherSets().map(mount => mount.state());
	const worse = (['failed', 'blocked'] as const).find(other => others.includes(other));
	const state = own === 'available' ? (worse ?? own) : own;
	const {volume, reached, lastReported} = client;
	if (lastReported?.state === state && lastReported.reached === reached) {
		return;
	}
	const members = [...reached].flatMap(brick => volume.bricks[brick]?.device ?? []);
	client.lastReported = {state, reached};
	const waits = client.links.flatMap(({waitingSinceMs}) => waitingSinceMs ?? []);
	client.voice.say(state, members, Math.min(client.process.world.nowMs, ...waits));
}

function reachedBy({links}: Client): ReadonlySet<number> {
	return new Set(links.flatMap(({connected}, brick) => (connected ? [brick] : [])));
}

/** Returns the bricks that each connected brick blames for missed writes. */
function blamesOf({links, reached}: Client): Blames {
	return links.every(({blamed}) => blamed.size === 0)
		? NO_BLAMES
		: new Map([...reached].map(brick => [brick, links[brick]?.blamed ?? NOBODY]));
}

export const ruleOf = ({bricks, quorum}: GlusterVolume) => ({bricks: bricks.length, quorum});

/** Returns the index of the arbiter brick, or `null` without one. */
export const arbiterOf = ({arbiter, bricks}: GlusterVolume): number | null =>
	arbiter ? bricks.length - 1 : null;
