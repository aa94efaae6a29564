/** ceph-mon: which monitors are in quorum. */
import {bug} from '../../../core/errors.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {createMonitor, handleMonitor} from '../../../model/cluster/ceph-mon/monitor.ts';
import type {MonitorMessage, MonitorSink} from '../../../model/cluster/ceph-mon/monitor.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Ceph, StackEnd} from '../../../model/network/workload.types.ts';
import {rankLeaderImpact} from '../../../model/workload/storage/_ceph-election.ts';
import type {Host} from '../hosts/host.ts';
import {simulatedHostOf, type World} from '../world.ts';
import {
	type Backoff,
	reachesDaemon,
	hasRetransmitted,
	startBackoff,
	type TcpPath,
} from './backoff.ts';
import {addProcess, type DaemonLogic, type Process} from './process.ts';

/** A monitor's TCP connection to another. What it sends while the path is down arrives, in order, with the next retransmission after the repair. */
type Stream = {
	readonly send: (message: unknown) => void;
	/** Call it for each message from the peer. */
	readonly noteHeard: () => void;
};

/** A small message of Ceph's protocol with its headers. */
const MESSAGE_BYTES = 400;

function openStream(process: Process, localEnd: StackEnd, peer: StackEnd): Stream {
	const {world, host, timers, unicast} = process;
	const {address} = peer;
	const path: TcpPath = {
		world,
		from: {host, address: localEnd.address},
		to: {host: simulatedHostOf(world, peer.device), address},
		prng: world.prng.fork(`ceph-mon ${localEnd.device} ${peer.device} ${world.nowMs}`),
	};
	const timer = `retransmit ${peer.device}`;
	const peerDaemon = () => path.to.host.running.get('ceph-mon');
	const unsent: unknown[] = [];
	/** The process at the other end. A connection does not outlive it, and the next one opens its own. */
	let connectedTo: ReturnType<typeof peerDaemon>;
	const isConnected = (): boolean => connectedTo !== undefined && connectedTo === peerDaemon();
	const post = (message: unknown): void => unicast({address}, message, MESSAGE_BYTES);
	const keepTrying = (backoff: Backoff): void => {
		timers.arm(timer, Math.ceil(backoff.dueMs - world.nowMs), () => {
			if (!isConnected()) {
				unsent.length = 0;
			} else if (hasRetransmitted(backoff) && reachesDaemon(path, 'ceph-mon')) {
				unsent.splice(0).forEach(post);
			} else {
				keepTrying(backoff);
			}
		});
	};
	return {
		send: message => {
			if (!isConnected() || (unsent.length === 0 && reachesDaemon(path, 'ceph-mon'))) {
				post(message);
			} else if (unsent.push(message) === 1) {
				keepTrying(startBackoff(path, world.nowMs));
			}
		},
		noteHeard: () => {
			if (!isConnected()) {
				connectedTo = peerDaemon();
				unsent.length = 0;
				timers.cancel(timer);
			}
		},
	};
}

/** From starting the daemon to its first probe; rocksdb opens its files in that time. */
const START_MS = 500;

const QUORUM_TIMERS = ['probe', 'election', 'lease-renewal', 'lease-loss', 'lease-ack'] as const;

/** The part of the monitor map that changes. */
export type MonitorMap = {
	/** The monitors of a site that stretch mode has given up. */
	givenUp: readonly DeviceId[];
	/** Tells each running monitor of a change. */
	readonly readers: Set<() => void>;
};

type Part = {
	readonly map: MonitorMap;
	readonly ceph: Ceph;
	readonly rank: number;
	readonly sharesMembership: (node: DeviceId, peer: DeviceId) => boolean;
};

export function addMonitor(world: World, host: Host, part: Part): void {
	addProcess(world, host, {
		name: 'ceph-mon',
		startMs: START_MS,
		begin: process => run(process, part),
	});
}

function run(process: Process, part: Part): DaemonLogic {
	const {ceph, rank, map} = part;
	const {timers, world, host} = process;
	const localEnd = ceph.monitors[rank] ?? bug(`Ceph has no monitor of rank ${rank}`);
	const streams = ceph.monitors.map(peer => openStream(process, localEnd, peer));
	const recordQuorum = (quorum: readonly number[]): void => {
		world.journal.record({
			kind: 'storage',
			node: host.server.id,
			store: 'ceph',
			state: quorum.length > 0 ? 'available' : 'blocked',
			members: quorum.flatMap(member => ceph.monitors[member]?.device ?? []),
		});
	};
	const sink: MonitorSink = {
		send: (to, message) => {
			streams[to]?.send(message);
		},
		setTimer: (timer, delayMs) => {
			timers.arm(timer, delayMs, () => {
				handleMonitor(monitor, {type: 'timer', timer});
			});
		},
		cancelTimers: () => {
			QUORUM_TIMERS.forEach(timers.cancel);
		},
		quorumChanged: recordQuorum,
	};
	const config = {
		rank,
		count: ceph.monitors.length,
		elections: ceph.elections,
		tiebreaker:
			ceph.tiebreaker && ceph.monitors.findIndex(({device}) => device === ceph.tiebreaker),
		isGivenUp: (of: number) => map.givenUp.some(device => device === ceph.monitors[of]?.device),
		pastScore: (of: number) => worstPastScore(world.network, part, of),
	};
	const monitor = createMonitor(config, sink);
	recordQuorum([]);
	handleMonitor(monitor, {type: 'start'});
	const readMap = (): void => {
		if (monitor.quorum.length > 0) {
			timers.arm('map', 0, () => {
				handleMonitor(monitor, {type: 'new-map'});
			});
		}
	};
	map.readers.add(readMap);
	const end = (): void => {
		map.readers.delete(readMap);
		if (monitor.quorum.length > 0) {
			recordQuorum([]);
		}
	};
	return {
		receive: body => {
			const message = body as MonitorMessage;
			streams[message.from]?.noteHeard();
			handleMonitor(monitor, {type: 'message', message});
		},
		stop: end,
		killed: end,
	};
}

/**
 * Returns a monitor's `pastScore` for elections, from the harm that it would do as the leader. The monitors may elect before the QDevice has
 * voted, so the half with the node that breaks ties is assumed to keep quorum.
 */
function worstPastScore(network: Network, {ceph, sharesMembership}: Part, rank: number): number {
	const {members = [], qdevice} = network.cluster ?? {};
	const rule = qdevice?.tieBreaker;
	const favourite =
		members.find(({nodeid}) => nodeid === rule) ?? members.at(rule === 'highest' ? -1 : 0);
	const keepsQuorum = (node: DeviceId): boolean =>
		favourite === undefined ||
		node === favourite.device ||
		sharesMembership(node, favourite.device);
	const monitor = ceph.monitors[rank];
	return monitor === undefined ? 0 : rankLeaderImpact(network, monitor.device, keepsQuorum);
}
