/** A server's sessions with those who hold a shared disk: one, or one for each path with dm-multipath above them. */
import type {DeviceId} from '../../../core/ids.ts';
import {
	createInitiator,
	handleInitiator,
	type Initiator,
} from '../../../model/cluster/iscsi/initiator.ts';
import type {InitiatorSink} from '../../../model/cluster/iscsi/initiator.types.ts';
import {
	createMultipath,
	expireMultipath,
	giveUp,
	lookForNewPaths,
	type MultipathSink,
	type MultipathState,
	submitToPaths,
} from '../../../model/cluster/iscsi/multipath.ts';
import {SESSION_TIMING} from '../../../model/cluster/iscsi/timing.ts';
import {SYN_RETRIES} from '../../../model/cluster/tcp.ts';
import {controllersOf, pathsFrom, tryingMsOf} from '../../../model/network/queries/disk-paths.ts';
import {diskServer} from '../../../model/network/queries/disk-server.ts';
import type {SharedDisk, StackEnd} from '../../../model/network/workload.types.ts';
import {quantised} from '../clock.ts';
import type {Host} from '../hosts/host.ts';
import {simulatedHostOf} from '../world.ts';
import {type Arrays, hasPowerAndLink} from './array.ts';
import {
	type Backoff,
	hasArpFailed,
	hasRetransmitted,
	reachesDaemon,
	startBackoff,
	startOpening,
} from './backoff.ts';
import {type Rank, SESSION_TIMERS} from './disk-writer.ts';
import type {OpenDisk} from './disk.types.ts';
import {HEADER_BYTES, type TargetReply, type TargetRequest} from './iscsi-target.ts';
import type {Process} from './process.ts';

const {silenceMs, keepalivesOpenMax, answerMs} = SESSION_TIMING.libiscsi;

/** How long a path has been silent when its session ends. The ARP entry has aged since then. */
const SILENT_MS = silenceMs + keepalivesOpenMax * answerMs;

type Login = (localEnd: StackEnd, portal: StackEnd, post: () => void) => void;

/**
 * Returns the function to call for each login that the initiator would begin. `post` sends one. A login has no timeout of its own:
 * libiscsi leaves the number of SYNs to the kernel (lib/socket.c, tcp_syncnt), so an attempt to connect backs off for two minutes,
 * unless ARP fails. No other attempt begins meanwhile.
 */
function createLibiscsiLogin({world, host, timers}: Process, timer: string): Login {
	const prng = world.prng.fork(`${timer} ${host.server.id} ${world.nowMs}`);
	let phase: 'closed' | 'opening' | 'connected' = 'closed';
	let last: Backoff | null = null;
	const attempt = (backoff: Backoff, post: () => void, retries: number): void => {
		post();
		if (reachesDaemon(backoff.path, 'tgtd')) {
			phase = 'connected';
		} else if (retries >= SYN_RETRIES || hasArpFailed(backoff)) {
			phase = 'closed';
		} else {
			phase = 'opening';
			timers.arm(timer, Math.ceil(backoff.dueMs - world.nowMs), () => {
				hasRetransmitted(backoff);
				attempt(backoff, post, retries + 1);
			});
		}
	};
	return (localEnd, portal, post) => {
		if (phase !== 'opening') {
			const from = {host, address: localEnd.address};
			const to = {host: simulatedHostOf(world, portal.device), address: portal.address};
			const path = {world, from, to, prng};
			const before = phase === 'connected' ? startBackoff(path, world.nowMs - SILENT_MS) : last;
			last = startOpening(path, before);
			attempt(last, post, 0);
		}
	};
}

type Part = {
	readonly disk: SharedDisk;
	readonly device: DeviceId;
	readonly rank: Rank;
	readonly arrays: Arrays;
};

type OpenSession = {
	readonly session: Initiator;
	readonly localEnd: StackEnd;
	/** A share's address may move. */
	readonly target: () => StackEnd;
};

/** What a write carries. */
const BLOCK_BYTES = 4096;

export function openSessions(process: Process, part: Part): OpenDisk {
	const {disk, device, arrays} = part;
	const sessions = pathsFrom(disk, device).map(
		({own: localEnd, target: first}, path): OpenSession => {
			const target = (): StackEnd => (disk.standby.length === 0 ? first : arrays.portalOf(disk));
			const session: Initiator = createInitiator(
				{
					kind: disk.initiator,
					replacementTimeoutMs: disk.replacementTimeoutMs,
					tryingMs: tryingMsOf(process.world.network, disk),
				},
				sinkOf(process, {...part, localEnd, target, path}, input => {
					handleInitiator(session, input);
				}),
			);
			return {session, localEnd, target};
		},
	);
	const multipath = disk.multipath && multipathOver(process, part, sessions);
	for (const {session} of sessions) {
		handleInitiator(session, {type: 'start'});
	}
	const unwatch = diskServer(disk) === 'scsi-target' ? watchLinks(process, sessions) : null;
	const isStuck = (): boolean =>
		sessions.some(({session}) => session.open.size > 0 && session.phase !== 'failed');
	const [first] = sessions;
	return {
		submit: (body, done) => {
			if (multipath !== null) {
				submitToPaths(multipath, {body, done});
			} else if (first !== undefined) {
				handleInitiator(first.session, {type: 'submit', body, done});
			}
		},
		isStuck: () => isStuck() || (multipath?.waiting.length ?? 0) > 0,
		receive: body => {
			const {path, answer} = body as TargetReply;
			const session = sessions[path]?.session;
			if (session !== undefined) {
				handleInitiator(session, answer === null ? {type: 'refused'} : {type: 'answer', answer});
			}
			if (multipath !== null) {
				lookForNewPaths(multipath);
			}
		},
		refused: body => {
			const session = sessions[(body as TargetRequest).path]?.session;
			if (session !== undefined) {
				handleInitiator(session, {type: 'refused'});
			}
		},
		stop: () => {
			unwatch?.();
			for (const {session} of sessions) {
				handleInitiator(session, {type: 'stop'});
			}
			if (multipath !== null) {
				giveUp(multipath);
			}
		},
		reached: () =>
			controllersOf(disk).filter(controller =>
				sessions.some(
					({session, target}) => target().device === controller && session.phase === 'logged-in',
				),
			),
	};
}

/** Fails a session as soon as one of its ports loses its link, as a fabric does for an HBA. Returns the function that ends the watch. */
function watchLinks({world, timers}: Process, sessions: readonly OpenSession[]): () => void {
	const look = (): void => {
		timers.arm('links', 0, () => {
			for (const {session, localEnd, target} of sessions) {
				if (!hasPowerAndLink(world, localEnd) || !hasPowerAndLink(world, target())) {
					handleInitiator(session, {type: 'refused'});
				}
			}
		});
	};
	world.linkWatchers.add(look);
	return () => {
		world.linkWatchers.delete(look);
	};
}

function multipathOver(
	{timers, world}: Process,
	{disk, rank}: Part,
	sessions: readonly OpenSession[],
): MultipathState | null {
	const {multipath: config} = disk;
	if (config === null) {
		return null;
	}
	const order = ['check', 'no-path'] as const;
	// Ranks order timers that are due together: those of the sessions come first, then the writer's one, and then these two.
	const firstRank = sessions.length * SESSION_TIMERS.length + 1;
	const sink: MultipathSink = {
		setTimer: (timer, delayMs) => {
			const at = {
				atMs: world.nowMs + quantised(delayMs),
				rank: rank.value + firstRank + order.indexOf(timer),
			};
			timers.armAt(timer, at, () => {
				expireMultipath(multipath, timer);
			});
		},
		cancelTimer: timers.cancel,
	};
	const controllers = controllersOf(disk);
	const multipath = createMultipath(
		config,
		sink,
		sessions.map(({session, target}) => ({session, group: controllers.indexOf(target().device)})),
	);
	return multipath;
}

type Session = Part & Omit<OpenSession, 'session'> & {readonly path: number};

function sinkOf(
	process: Process,
	{disk, localEnd, target, path, rank}: Session,
	handle: (input: Parameters<typeof handleInitiator>[1]) => void,
): InitiatorSink {
	const {world, timers, unicast, host} = process;
	const writeBytes = bytesOfWrite(host, localEnd);
	const login =
		disk.initiator === 'libiscsi' ? createLibiscsiLogin(process, `connect ${path}`) : null;
	return {
		send: message => {
			const bytes = message.kind === 'request' ? writeBytes : HEADER_BYTES;
			const portal = target();
			const request: TargetRequest = {
				disk: disk.store,
				address: localEnd.address,
				portal,
				path,
				message,
			};
			const post = (): void =>
				unicast(
					{address: portal.address, daemon: diskServer(disk), from: localEnd},
					request,
					bytes,
				);
			if (message.kind === 'login' && login !== null) {
				login(localEnd, portal, post);
			} else {
				post();
			}
		},
		setTimer: (timer, delayMs) => {
			const at = {
				atMs: world.nowMs + quantised(delayMs),
				rank: rank.value + path * SESSION_TIMERS.length + SESSION_TIMERS.indexOf(timer),
			};
			timers.armAt(`${timer} ${path}`, at, () => {
				handle({type: 'timer', timer});
			});
		},
		cancelTimer: timer => {
			timers.cancel(`${timer} ${path}`);
		},
	};
}

/** Returns the size of a write's packet, which fills the interface's MTU. On a path with a smaller MTU, logins pass and writes do not. */
function bytesOfWrite({server}: Host, localEnd: StackEnd): number {
	const mtuBytes = server.ports.find(({name}) => name === localEnd.port)?.mtuBytes ?? 0;
	return Math.min(BLOCK_BYTES + HEADER_BYTES, mtuBytes);
}
