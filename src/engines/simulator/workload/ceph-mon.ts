/** ceph-mon: which monitors are in quorum. */
import {bug} from '../../../core/errors.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {createMonitor, handleMonitor} from '../../../model/cluster/ceph-mon/monitor.ts';
import type {MonitorMessage, MonitorSink} from '../../../model/cluster/ceph-mon/monitor.types.ts';
import type {Ceph} from '../../../model/network/workload.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {harmOfLeader} from '../../../model/workload/storage/_ceph-election.ts';
import type {Host} from '../hosts/host.ts';
import type {World} from '../world.ts';
import {openStream} from './ceph-streams.ts';
import {addProcess, type DaemonLogic, type Process} from './process.ts';

/** From starting the daemon to its first probe; rocksdb opens its files in that time. */
const START_MS = 500;

const QUORUM_TIMERS = ['probe', 'election', 'lease-renewal', 'lease-loss', 'lease-ack'] as const;

type Part = {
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
	const {ceph, rank} = part;
	const {timers, world, host} = process;
	const own = ceph.monitors[rank] ?? bug(`Ceph has no monitor of rank ${rank}`);
	const streams = ceph.monitors.map(peer => openStream(process, own, peer));
	const say = (quorum: readonly number[]): void => {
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
		quorumChanged: say,
	};
	const config = {
		rank,
		count: ceph.monitors.length,
		elections: ceph.elections,
		tiebreaker:
			ceph.tiebreaker && ceph.monitors.findIndex(({device}) => device === ceph.tiebreaker),
		pastScore: (of: number) => worstPastScore(world.network, part, of),
	};
	const monitor = createMonitor(config, sink);
	say([]);
	handleMonitor(monitor, {type: 'start'});
	const end = (): void => {
		if (monitor.quorum.length > 0) {
			say([]);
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

/** The monitors may elect before the QDevice has voted, so its choice is foreseen: the half with the node that breaks ties. */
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
	return monitor === undefined ? 0 : harmOfLeader(network, monitor.device, keepsQuorum);
}
