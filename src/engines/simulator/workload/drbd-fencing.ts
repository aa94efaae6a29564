/**
 * DRBD's `fencing` policy with crm-fence-peer.9.sh as its handler. A Primary that has lost a peer adds a constraint to Pacemaker,
 * which bars the outdated copy from promotion until both are in sync again.
 */
import type {DeviceId} from '../../../core/ids.ts';
import type {DrbdResource} from '../../../model/network/workload.types.ts';
import {HANDLER_TIMEOUT_MS} from '../../../model/workload/storage/drbd.ts';
import type {World} from '../world.ts';

export type LostPeer = {
	readonly device: DeviceId;
	readonly heardMs: number;
	/** It has disconnected in order, and marked its own copy as outdated. */
	readonly isOutdated: boolean;
};

export type PeerFencing = {
	/** Whether the node may write these disks while the peers are away. Asking calls the handler. */
	readonly allows: (node: DeviceId, disks: readonly string[], lost: readonly LostPeer[]) => boolean;
	/** crm-unfence-peer.9.sh, once the two copies are in sync. */
	readonly release: (node: DeviceId, peer: DeviceId) => void;
};

type Context = {
	readonly resource: DrbdResource;
	/** Without guests to move, nobody is fenced. */
	readonly runsPacemaker: boolean;
	readonly sharesMembership: (node: DeviceId, peer: DeviceId) => boolean;
};

export function createPeerFencing(world: World, context: Context): PeerFencing {
	const {resource, runsPacemaker, sharesMembership} = context;
	/** For each node, the disks for which its copy is barred. */
	const barred = new Map(resource.nodes.map(({device}) => [device, new Set<string>()]));
	const hasHandlerEnded = (node: DeviceId, {device, heardMs, isOutdated}: LostPeer): boolean => {
		const host = world.hosts.get(device);
		const isOff = runsPacemaker ? (host?.fencedMs ?? -1) >= heardMs : host?.device.powered !== true;
		const calledMs = heardMs + resource.pingIntervalMs + resource.pingTimeoutMs;
		return (
			isOutdated ||
			isOff ||
			sharesMembership(node, device) ||
			world.nowMs >= calledMs + HANDLER_TIMEOUT_MS
		);
	};
	return {
		allows(node, disks, lost) {
			if (resource.fencing === 'dont-care') {
				return true;
			}
			const isBarred = (device: DeviceId, disk: string): boolean =>
				barred.get(device)?.has(disk) === true;
			if (disks.some(disk => isBarred(node, disk))) {
				return false;
			}
			for (const {device} of lost.filter(peer => hasHandlerEnded(node, peer))) {
				disks.forEach(disk => barred.get(device)?.add(disk));
			}
			const isDone = lost.every(({device}) => disks.every(disk => isBarred(device, disk)));
			return isDone || resource.fencing === 'resource-only';
		},
		release(node, peer) {
			barred.get(node)?.clear();
			barred.get(peer)?.clear();
		},
	};
}
