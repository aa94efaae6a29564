/** Which daemons a lab of the network runs: the release that they come from, and how many of them. */
import type {Cluster} from '../cluster.types.ts';
import {overlayKindOf} from '../../overlays/index.ts';
import type {Network, Device} from '../network.types.ts';
import {fenceAgentOf} from './fencing.ts';
import {haManagerOf, hasActiveManager} from './moved-guests.ts';

export type NeededDaemons = {
	readonly debian: Cluster['debian'];
	/** `network`: corosync, tunnels, switches and routing. `all`: also storage and Pacemaker. */
	readonly daemons: 'network' | 'all';
};

type NetworkParts = Pick<Network, 'cluster' | 'overlays' | 'workload'>;

/** A design runs with the daemons of its own release, unless that lacks one of them: then with those of Debian 12. */
export function neededDaemons(network: NetworkParts): NeededDaemons {
	const debian = network.cluster?.debian ?? 12;
	return {
		debian: debian === 11 && isBeyondDebian11(network) ? 12 : debian,
		daemons: hasStorage(network.workload) || runsPacemaker(network) ? 'all' : 'network',
	};
}

/**
 * Debian 11 has no ucarp, no wireguard-go for kernels without WireGuard, a qemu (5.2) that cannot show a shared disk as a file, and a
 * Ceph (14) that knows classic elections only.
 */
function isBeyondDebian11({
	overlays,
	workload: {ceph, sharedDisks, addresses},
}: NetworkParts): boolean {
	return (
		sharedDisks.length > 0 ||
		(ceph !== null && ceph.elections !== 'classic') ||
		addresses.some(({kind}) => kind === 'ucarp') ||
		overlays.some(needsDebian12)
	);
}

const hasStorage = ({ceph, gluster, sharedDisks}: Network['workload']): boolean =>
	ceph !== null || gluster.length > 0 || sharedDisks.length > 0;

/** Pacemaker counts on sbd only where that has a watchdog device, and containers have none. */
export function runsPacemaker(network: Pick<Network, 'cluster' | 'workload'>): boolean {
	const agent = fenceAgentOf(network.cluster);
	return (
		haManagerOf(network) === 'pacemaker' &&
		hasActiveManager(network) &&
		(agent === null || agent === 'fence_ipmilan')
	);
}

export function isOpenVswitch(device: Device): boolean {
	return device.kind === 'switch'
		? device.implementation === 'openvswitch'
		: device.ports.some(
				({over}) => over?.kind === 'bridge' && over.implementation === 'openvswitch',
			);
}

/** Whether the program that makes its tunnels where the kernel cannot is in no older release. */
const needsDebian12 = (overlay: Network['overlays'][number]): boolean =>
	(overlayKindOf(overlay).kernel?.program?.debian ?? 11) > 11;
