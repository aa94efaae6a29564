/** Simulates corosync-qdevice, which connects a node's votequorum to qnetd. */
import type {QdeviceNetConfig} from '../../../model/cluster/qdevice/config.ts';
import {qdeviceConfigOf} from '../../../model/cluster/qdevice/config.ts';
import {createQdevice, handleQdevice} from '../../../model/cluster/qdevice/client.ts';
import type {
	QdeviceClient,
	QdeviceInput,
	QdeviceTimer,
} from '../../../model/cluster/qdevice/client-state.ts';
import type {QnetdMessage} from '../../../model/cluster/qdevice/qdevice.types.ts';
import {
	pollDevice,
	registerDevice,
	unregisterDevice,
} from '../../../model/cluster/votequorum/device.ts';
import type {Cluster, Qdevice} from '../../../model/network/cluster.types.ts';
import {
	type Backoff,
	hasArpFailed,
	hasRetransmitted,
	startBackoff,
	startOpening,
} from '../workload/backoff.ts';
import {after, type World} from '../world.ts';
import {
	closeSocket,
	connectTcp,
	openSocket,
	readOn,
	type Connection,
	type Socket,
	whenRunning,
} from './connection.ts';
import {runInMainLoop} from './corosync.ts';
import type {Corosync, Watcher} from './corosync.types.ts';
import {daemonExited, daemonStarted} from './daemons.ts';
import type {Daemon, Host} from './host.ts';
import {ARP_FAILS_MS} from './stale-arp.ts';
import {createTimers, type Timers} from './timers.ts';

/** The interval at which the daemon tries to connect. corosync accepts clients only after it has synchronised. */
const ATTACH_RETRY_MS = 200;

export type QdeviceStart = {
	readonly cluster: Cluster;
	readonly qdevice: Qdevice;
	/** The node's corosync, once it runs. */
	readonly corosync: () => Corosync | undefined;
};

export function startQdevice(world: World, host: Host, start: QdeviceStart): void {
	const resolved = qdeviceConfigOf(start.cluster);
	if (resolved?.ok !== true) {
		// The daemon refuses its configuration, and corosync runs on without its vote.
		return;
	}
	let frozen = false;
	let process: Process | null = null;
	let ended = false;

	const end = (): void => {
		ended = true;
		process?.end();
	};
	const daemon: Daemon = {
		kill: end,
		stop: (atMs, whenEnded) => {
			process?.unregister();
			end();
			whenEnded(atMs);
		},
		freeze: () => {
			frozen = true;
		},
		thaw: () => {
			frozen = false;
			process?.readOn();
		},
	};
	daemonStarted(world, host, {name: 'corosync-qdevice', daemon});
	const attach = (): void => {
		if (ended) {
			return;
		}
		const corosync = start.corosync();
		if (corosync === undefined || !corosync.hasSynchronised || corosync.gone || frozen) {
			after(world, ATTACH_RETRY_MS, attach);
		} else {
			process = createProcess({
				world,
				host,
				start,
				config: resolved.config,
				corosync,
				isFrozen: () => frozen,
				// The daemon exits when its corosync does (the dispatch function in qdevice-votequorum.c).
				corosyncGone: () => {
					end();
					daemonExited(world, host, {name: 'corosync-qdevice', daemon});
				},
			});
		}
	};
	after(world, ATTACH_RETRY_MS, attach);
}

type Process = {
	readonly unregister: () => void;
	readonly readOn: () => void;
	readonly end: () => void;
};

type ProcessOptions = {
	readonly world: World;
	readonly host: Host;
	readonly start: QdeviceStart;
	readonly config: QdeviceNetConfig;
	readonly corosync: Corosync;
	readonly isFrozen: () => boolean;
	readonly corosyncGone: () => void;
};

function createProcess(options: ProcessOptions): Process {
	const {world, host, corosync, isFrozen} = options;
	const socket = openSocket({world, host, service: 'corosync-qdevice', isFrozen, accept: null});
	const timers = createTimers<QdeviceTimer>(world, isFrozen);
	const link: Link = {...options, socket, timers, connection: null, heardMs: null, silence: null};
	const client = createClient(link);
	/** Delivers a message from corosync over a local socket. A frozen daemon reads it when it resumes. */
	const hearLater = (hear: () => void, atMs: number): void => {
		const read = (): void => whenRunning(socket, hear);
		world.queue.push(atMs + world.profile.loopbackMs, {kind: 'call', call: read});
	};
	const tell = (input: QdeviceInput, atMs: number): void => {
		hearLater(() => {
			handleQdevice(client, input);
		}, atMs);
	};
	const watcher: Watcher = {
		ringFormed: (nodeids, ringId, atMs) => {
			tell({type: 'ring-formed', ringId, nodeids}, atMs);
		},
		quorumChanged: (quorate, atMs) => {
			tell({type: 'quorum-notified', quorate}, atMs);
		},
		reloaded: (nodeids, atMs) => {
			tell({type: 'nodelist-reloaded', nodeids}, atMs);
		},
		gone: () => {
			hearLater(options.corosyncGone, world.nowMs);
		},
	};
	corosync.watchers.add(watcher);
	runInMainLoop(corosync, world.nowMs, () => {
		registerDevice(corosync.quorum);
	});
	const {quorum} = corosync;
	handleQdevice(client, {type: 'ring-formed', ringId: quorum.ringId, nodeids: quorum.members});
	handleQdevice(client, {type: 'quorum-notified', quorate: quorum.quorate});
	return {
		unregister: () => {
			runInMainLoop(corosync, world.nowMs, () => {
				unregisterDevice(corosync.quorum);
			});
		},
		readOn: () => {
			readOn(socket);
			timers.catchUp();
		},
		end: () => {
			corosync.watchers.delete(watcher);
			timers.cancelAll();
			closeSocket(socket);
		},
	};
}

type Link = ProcessOptions & {
	readonly socket: Socket;
	readonly timers: Timers<QdeviceTimer>;
	connection: Connection | null;
	/** When the arbiter last answered, which confirmed the ARP entry for it. */
	heardMs: number | null;
	/** TCP's attempts since then. */
	silence: Backoff | null;
};

function createClient(link: Link): QdeviceClient {
	const {world, host, start, corosync, timers} = link;
	const {cluster} = start;
	const random = world.prng.fork(`qdevice ${host.server.id} ${host.disk.corosyncStarts}`).next;
	const client: QdeviceClient = createQdevice({
		nodeid: corosync.nodeid,
		clusterName: cluster.name,
		configNodeids: cluster.members.map(({nodeid}) => nodeid),
		config: link.config,
		sink: {
			connect: () => {
				link.connection?.close();
				link.connection = connectToArbiter(link, client);
			},
			disconnect: () => {
				link.connection?.close();
				link.connection = null;
			},
			send: message => {
				link.connection?.send(message);
			},
			poll: (ringId, castVote) => {
				runInMainLoop(corosync, world.nowMs, () => {
					pollDevice(corosync.quorum, ringId, castVote);
				});
			},
			armTimer: (timer, delayMs) => {
				timers.arm(timer, delayMs, () => {
					handleQdevice(client, {type: 'timer', timer});
				});
			},
			cancelTimer: timers.cancel,
			random,
		},
	});
	return client;
}

function connectToArbiter(link: Link, client: QdeviceClient): Connection | null {
	const {world, socket, start} = link;
	const {device, address} = start.qdevice;
	const host = world.hosts.get(device);
	if (host === undefined) {
		return null;
	}
	const noteAnswer = (): void => {
		link.heardMs = world.nowMs;
		link.silence = null;
	};
	const connection = connectTcp(
		socket,
		{host, service: 'corosync-qnetd', address},
		{
			connected: () => {
				noteAnswer();
				handleQdevice(client, {type: 'connected'});
			},
			message: message => {
				noteAnswer();
				handleQdevice(client, {type: 'message', message: message as QnetdMessage});
			},
			lost: () => {
				handleQdevice(client, {type: 'connection-lost'});
			},
		},
	);
	awaitArpFailure(link, connection, host);
	return connection;
}

/** Linux ends an attempt with "No route to host" when ARP fails. The daemon then idles until its own timeout (qdevice-net-socket.c). */
function awaitArpFailure(link: Link, connection: Connection, arbiter: Host): void {
	const {world, host, socket, start, heardMs} = link;
	const {address} = start.qdevice;
	const path = {
		world,
		from: {host, address: world.router.sourceAddress(host.device, address) ?? ''},
		to: {host: arbiter, address},
		prng: world.prng.fork(`qdevice arp ${host.server.id} ${world.nowMs}`),
	};
	const attempt = startOpening(
		path,
		link.silence ?? (heardMs === null ? null : startBackoff(path, heardMs)),
	);
	link.silence = attempt;
	const look = (): void => {
		if (socket.ends.get(connection.id)?.state !== 'opening') {
			return;
		}
		hasRetransmitted(attempt);
		if (hasArpFailed(attempt)) {
			attempt.entry.failedMs = world.nowMs;
			connection.close();
		} else {
			after(world, ARP_FAILS_MS, look);
		}
	};
	after(world, ARP_FAILS_MS, look);
}
