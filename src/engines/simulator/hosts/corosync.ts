/**
 * One corosync: totem over its transport, service synchronisation and votequorum, driven by what arrives and by their
 * timers. A message is handled as soon as the main loop is free, and what it causes happens when it has been handled.
 */
import {createSync} from '../../../model/cluster/sync/sync.ts';
import {enterGather, sendLeave} from '../../../model/cluster/totem/gather.ts';
import type {TotemMessage} from '../../../model/cluster/totem/messages.ts';
import {
	createTotem,
	nextDeadlineMs,
	type TotemState,
	type Turn,
} from '../../../model/cluster/totem/state.ts';
import {
	expireTotem,
	receiveTotem,
	startTotem,
	thawTotem,
} from '../../../model/cluster/totem/totem.ts';
import {
	createVotequorum,
	leave,
	timerExpired,
} from '../../../model/cluster/votequorum/votequorum.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {Cluster} from '../../../model/network/cluster.types.ts';
import {quantised} from '../clock.ts';
import type {World} from '../world.ts';
import {nodeidOf, quorumConfig, totemConfig} from './corosync-config.ts';
import {quorumSink, syncServices, syncSink, totemSink, type Self} from './corosync-sinks.ts';
import type {Backlog, Corosync, Transport, TransportOptions} from './corosync.types.ts';
import type {Host} from './host.ts';
import {createIpTransport} from './ip-transport.ts';
import {createKnetTransport} from './knet-transport.ts';
import {scattered} from './scattered.ts';

/** The number of messages that a frozen process's sockets can hold. */
const BACKLOG_MAX = 1000;

/** Creates a corosync process at the moment when its interfaces come up. */
export function createCorosync(
	world: World,
	host: Host,
	{cluster, processes}: {readonly cluster: Cluster; readonly processes: CorosyncProcesses},
): Corosync {
	const nodeid = nodeidOf(cluster, host);
	host.disk.corosyncStarts += 1;
	const totem = createTotem(totemConfig(world, host, cluster));
	const self = (): Corosync => corosync;
	const turn: Turn = {nowMs: world.nowMs, sink: totemSink(self)};
	const corosync: Corosync = {
		world,
		host,
		cluster,
		hasRefusedReload: false,
		highestConfigVersion: 0,
		nodeid,
		totem,
		turn,
		transport: createTransport({world, host, nodeid, processes, ...hooks(self)}, cluster),
		sync: createSync(syncServices(self), syncSink(self)),
		quorum: createVotequorum({
			nodeid,
			config: quorumConfig(cluster),
			sink: quorumSink({host, totem, turn}, self),
			storedExpectedVotes: host.disk.expectedVotes,
		}),
		quorumDeadlinesMs: new Map(),
		watchers: new Set(),
		busyUntilMs: world.nowMs,
		activeMs: world.nowMs,
		wakeMs: Infinity,
		wake: {
			kind: 'call',
			call: atMs => {
				if (atMs === corosync.wakeMs) {
					corosync.wakeMs = Infinity;
					expire(corosync, atMs);
				}
			},
		},
		revision: 0,
		frozenSinceMs: NaN,
		backlog: [],
		hasSynchronised: false,
		gone: false,
		processes,
	};
	runInMainLoop(corosync, world.nowMs, () => {
		startTotem(totem, corosync.turn);
	});
	return corosync;
}

function createTransport(options: TransportOptions, cluster: Cluster): Transport {
	return cluster.transport === 'knet'
		? createKnetTransport(options, cluster)
		: createIpTransport(options, cluster);
}

/** All running corosyncs; a process that has ended stays until its host starts another. */
export type CorosyncProcesses = ReadonlyMap<DeviceId, Corosync>;

/** Returns the callbacks through which a transport reaches its process. */
function hooks(self: Self): Omit<TransportOptions, 'world' | 'host' | 'nodeid' | 'processes'> {
	return {
		receive: (message, multicast, atMs) => {
			receive(self(), {message, multicast}, atMs);
		},
		isFrozen: () => isFrozen(self()),
		interfaceChanged: atMs => {
			const corosync = self();
			runInMainLoop(corosync, atMs, () => {
				enterGather(corosync.totem, corosync.turn);
			});
		},
		reschedule: () => {
			reschedule(self());
		},
	};
}

/** Runs work in the main loop as soon as that is free. The work takes no simulated time. */
export function runInMainLoop(corosync: Corosync, atMs: number, work: () => void): void {
	if (corosync.gone || isFrozen(corosync)) {
		return;
	}
	const {turn} = corosync;
	turn.nowMs = Math.max(atMs, corosync.busyUntilMs);
	work();
	corosync.busyUntilMs = turn.nowMs;
	reschedule(corosync);
}

export function isFrozen(corosync: Corosync): boolean {
	return !Number.isNaN(corosync.frozenSinceMs);
}

export function freezeCorosync(corosync: Corosync, atMs: number): void {
	if (!isFrozen(corosync)) {
		corosync.frozenSinceMs = atMs;
		corosync.revision += 1;
		corosync.host.deaf.add('corosync');
	}
}

/**
 * Resumes a frozen process. As in libqb's loop, it handles the first waiting packet, then its timers, and then the
 * other packets.
 */
export function thawCorosync(corosync: Corosync, atMs: number): void {
	const sinceMs = corosync.frozenSinceMs;
	if (Number.isNaN(sinceMs) || corosync.gone) {
		return;
	}
	corosync.frozenSinceMs = NaN;
	corosync.host.deaf.delete('corosync');
	corosync.busyUntilMs = atMs;
	thawTotem(corosync.totem, sinceMs);
	const first = corosync.backlog.shift();
	if (first !== undefined) {
		handle(corosync, first.message, atMs);
	}
	expireMainLoop(corosync, atMs);
	for (let next = corosync.backlog.shift(); next !== undefined; next = corosync.backlog.shift()) {
		handle(corosync, next.message, atMs);
	}
	corosync.transport.thaw(corosync.busyUntilMs);
	reschedule(corosync);
}

/** Shuts down corosync's services. votequorum may send a last message before totem leaves the ring. */
export function announceEnd(corosync: Corosync, atMs: number): void {
	runInMainLoop(corosync, atMs, () => {
		leave(corosync.quorum);
	});
}

export function endCorosync(corosync: Corosync, atMs: number): void {
	runInMainLoop(corosync, atMs, () => {
		sendLeave(corosync.totem, corosync.turn);
	});
	vanish(corosync);
}

/** Removes the process, so that it gets no more packets and its timers do nothing. */
export function vanish(corosync: Corosync): void {
	corosync.gone = true;
	corosync.revision += 1;
	corosync.host.deaf.delete('corosync');
	corosync.host.corosyncListener = null;
	for (const watcher of corosync.watchers) {
		watcher.gone?.();
	}
}

function receive(corosync: Corosync, incoming: Backlog, atMs: number): void {
	if (corosync.gone) {
		return;
	}
	if (isFrozen(corosync)) {
		if (corosync.backlog.length < BACKLOG_MAX) {
			corosync.backlog.push(incoming);
		}
		return;
	}
	handle(corosync, incoming.message, atMs);
	reschedule(corosync);
}

function handle(corosync: Corosync, message: TotemMessage, atMs: number): void {
	const {profile} = corosync.world;
	const {turn} = corosync;
	const startMs = Math.max(atMs, corosync.busyUntilMs);
	const sleptMs = startMs - corosync.activeMs - profile.awakeMs;
	const wakeMs = sleptMs > 0 ? profile.wakePerRootMs * Math.sqrt(sleptMs) : 0;
	const workMs = message.kind === 'token' ? profile.tokenMs : profile.messageMs;
	const wakesWhileForming = startMs > corosync.activeMs && corosync.totem.phase !== 'operational';
	const stirMs = wakesWhileForming ? scattered(profile.stirMs, corosync.totem.config.random) : 0;
	turn.nowMs = startMs + quantised(workMs + wakeMs + stirMs);
	const {tokenSeq, phase, consensus} = corosync.totem;
	if (message.kind === 'join') {
		corosync.world.pace.joinCount += 1;
	}
	receiveTotem(corosync.totem, message, turn);
	noteChange(corosync, phase, consensus);
	corosync.busyUntilMs = turn.nowMs;
	corosync.activeMs = turn.nowMs;
	if (message.kind === 'token' && corosync.totem.tokenSeq > tokenSeq) {
		for (const watcher of corosync.watchers) {
			watcher.tokenReceived?.(startMs);
		}
	}
}

/** Counts a new revision if totem's phase or consensus set has changed. Its lists and its ring change only with those. */
function noteChange(
	corosync: Corosync,
	phase: TotemState['phase'],
	consensus: TotemState['consensus'],
): void {
	if (phase !== corosync.totem.phase || consensus !== corosync.totem.consensus) {
		corosync.revision += 1;
	}
}

/** Runs the timers that are due. */
function expire(corosync: Corosync, atMs: number): void {
	if (corosync.gone || isFrozen(corosync)) {
		return;
	}
	const {transport} = corosync;
	if (transport.deadlineMs() <= atMs) {
		transport.expire(atMs);
	}
	const dueMs = Math.max(atMs, corosync.busyUntilMs);
	if (mainLoopDeadlineMs(corosync) <= dueMs) {
		expireMainLoop(corosync, atMs);
	}
	reschedule(corosync);
}

function expireMainLoop(corosync: Corosync, atMs: number): void {
	const {turn, totem, quorum, quorumDeadlinesMs} = corosync;
	turn.nowMs = Math.max(atMs, corosync.busyUntilMs);
	const {phase, consensus} = totem;
	expireTotem(totem, turn);
	noteChange(corosync, phase, consensus);
	for (const [timer, deadlineMs] of quorumDeadlinesMs) {
		if (deadlineMs <= turn.nowMs) {
			quorumDeadlinesMs.delete(timer);
			timerExpired(quorum, timer);
		}
	}
	corosync.busyUntilMs = turn.nowMs;
}

/** Makes sure that an event comes no later than the earliest timer. An event that comes too early does no harm. */
function reschedule(corosync: Corosync): void {
	const deadlineMs = Math.min(mainLoopDeadlineMs(corosync), corosync.transport.deadlineMs());
	if (deadlineMs < corosync.wakeMs && !corosync.gone && !isFrozen(corosync)) {
		corosync.wakeMs = deadlineMs;
		corosync.world.queue.push(deadlineMs, corosync.wake);
	}
}

function mainLoopDeadlineMs({totem, quorumDeadlinesMs}: Corosync): number {
	const totemMs = nextDeadlineMs(totem);
	return quorumDeadlinesMs.size === 0 ? totemMs : Math.min(totemMs, ...quorumDeadlinesMs.values());
}
