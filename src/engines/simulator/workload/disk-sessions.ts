/** A server's sessions with those who hold a shared disk: one, or one for each path with dm-multipath above them. */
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
	type MultipathState,
	type MultipathSink,
	submitToPaths,
} from '../../../model/cluster/iscsi/multipath.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {controllersOf, pathsFrom, tryingMsOf} from '../../../model/network/queries/disk-paths.ts';
import {diskServer} from '../../../model/network/queries/disk-server.ts';
import type {SharedDisk, StackEnd} from '../../../model/network/workload.types.ts';
import {quantised} from '../clock.ts';
import type {Host} from '../hosts/host.ts';
import {type Arrays, hasLink} from './array.ts';
import type {OpenDisk} from './disk.types.ts';
import {type Rank, SESSION_TIMERS} from './disk-writer.ts';
import {HEADER_BYTES, type TargetReply, type TargetRequest} from './iscsi-target.ts';
import {patientLogin} from './patient-login.ts';
import type {Process} from './process.ts';

type Part = {
	readonly disk: SharedDisk;
	readonly device: DeviceId;
	readonly rank: Rank;
	readonly arrays: Arrays;
};

type OpenSession = {
	readonly session: Initiator;
	readonly own: StackEnd;
	/** A share's address may move. */
	readonly target: () => StackEnd;
};

/** What a write carries. */
const BLOCK_BYTES = 4096;

export function openSessions(process: Process, part: Part): OpenDisk {
	const {disk, device, arrays} = part;
	const sessions = pathsFrom(disk, device).map(({own, target: first}, path): OpenSession => {
		const target = (): StackEnd => (disk.standby.length === 0 ? first : arrays.portalOf(disk));
		const session: Initiator = createInitiator(
			{
				kind: disk.initiator,
				replacementTimeoutMs: disk.replacementTimeoutMs,
				tryingMs: tryingMsOf(disk),
			},
			sinkOf(process, {...part, own, target, path}, input => {
				handleInitiator(session, input);
			}),
		);
		return {session, own, target};
	});
	const multipath = disk.multipath && aboveSessions(process, part, sessions);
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

/** A fabric tells an HBA at once that a port has gone. What is returned ends the watch. */
function watchLinks({world, timers}: Process, sessions: readonly OpenSession[]): () => void {
	const look = (): void => {
		timers.arm('links', 0, () => {
			for (const {session, own, target} of sessions) {
				if (!hasLink(world, own) || !hasLink(world, target())) {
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

function aboveSessions(
	{timers, world}: Process,
	{disk, rank}: Part,
	sessions: readonly OpenSession[],
): MultipathState | null {
	const {multipath: config} = disk;
	if (config === null) {
		return null;
	}
	const order = ['check', 'no-path'] as const;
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
	{disk, own, target, path, rank}: Session,
	handle: (input: Parameters<typeof handleInitiator>[1]) => void,
): InitiatorSink {
	const {world, timers, unicast, host} = process;
	const writeBytes = bytesOfWrite(host, own);
	const login = disk.initiator === 'libiscsi' ? patientLogin(process, `connect ${path}`) : null;
	return {
		send: message => {
			const bytes = message.kind === 'request' ? writeBytes : HEADER_BYTES;
			const portal = target();
			const request: TargetRequest = {
				disk: disk.store,
				address: own.address,
				portal,
				path,
				message,
			};
			const post = (): void =>
				unicast({address: portal.address, daemon: diskServer(disk), from: own}, request, bytes);
			if (message.kind === 'login' && login !== null) {
				login(own, portal, post);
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

/** TCP fills its segments: where the path carries less than the server's interface says, logins pass and writes do not. */
function bytesOfWrite({server}: Host, own: StackEnd): number {
	const mtuBytes = server.ports.find(({name}) => name === own.port)?.mtuBytes ?? 0;
	return Math.min(BLOCK_BYTES + HEADER_BYTES, mtuBytes);
}
