/** A monitor's TCP connections to the others. What it sends while a path is down arrives, in order, with the next retransmission after the repair. */
import type {StackEnd} from '../../../model/network/workload.types.ts';
import {hostOf} from '../world.ts';
import {type Backoff, carriesTcp, hasRetransmitted, startBackoff, type TcpPath} from './backoff.ts';
import type {Process} from './process.ts';

export type Stream = {
	readonly send: (message: unknown) => void;
	/** Call it for each message from the peer. */
	readonly noteHeard: () => void;
};

/** A small message of Ceph's protocol with its headers. */
const MESSAGE_BYTES = 400;

export function openStream(process: Process, own: StackEnd, peer: StackEnd): Stream {
	const {world, host, timers, unicast} = process;
	const {address} = peer;
	const path: TcpPath = {
		world,
		from: {host, address: own.address},
		to: {host: hostOf(world, peer.device), address},
		prng: world.prng.fork(`ceph-mon ${own.device} ${peer.device} ${world.nowMs}`),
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
			} else if (hasRetransmitted(backoff) && carriesTcp(world, path.from, path.to)) {
				unsent.splice(0).forEach(post);
			} else {
				keepTrying(backoff);
			}
		});
	};
	return {
		send: message => {
			if (!isConnected() || (unsent.length === 0 && carriesTcp(world, path.from, path.to))) {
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
