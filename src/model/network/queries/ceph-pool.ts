/** Which Ceph clusters the engines run with OSDs and a client on each node, and not as monitors alone. */
import type {DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Network} from '../network.types.ts';
import type {Ceph, StackEnd} from '../workload.types.ts';
import {type CopyLayout, copyLayout} from './ceph-copies.ts';

/** The store under which a history has the clients' writes; under `ceph` it has the monitors' quorum. */
export const CEPH_POOL = 'ceph:pool';

export type CephPool = {
	readonly ceph: Ceph;
	readonly layout: CopyLayout;
	/** One OSD stands for all of its host's. `back` is `front` without a cluster network. */
	readonly osds: readonly PoolOsd[];
	/** The servers with OSDs, and those that may run a guest whose disk is in the pool. */
	readonly clients: readonly StackEnd[];
};

export type PoolOsd = {readonly device: DeviceId; readonly front: string; readonly back: string};

/** `null`: the design names no OSDs, or `whyNoOsds` has a reason. */
export const cephPool = memoize((network: Network): CephPool | null => {
	const {ceph, services} = network.workload;
	const layout = copyLayout(network);
	if (ceph === null || layout === null || whyNoOsds(network) !== null) {
		return null;
	}
	const hosts = new Set(ceph.osdHosts.map(({device}) => device));
	const guests = services.filter(({storage}) => storage === 'ceph');
	const mayRunGuest = (device: DeviceId): boolean =>
		guests.some(
			({server, group, highlyAvailable}) =>
				server === device || (highlyAvailable && group.includes(device)),
		);
	return {
		ceph,
		layout,
		osds: ceph.publicNetwork
			.filter(({device}) => hosts.has(device))
			.map(({device, address}) => ({
				device,
				front: address,
				back: ceph.clusterNetwork.find(end => end.device === device)?.address ?? address,
			})),
		clients: ceph.publicNetwork.filter(({device}) => hosts.has(device) || mayRunGuest(device)),
	};
});

/**
 * Whether OSDs have fallen silent, and too few hosts are left to have them marked down. The monitors count reporters by host, wherever
 * the pool puts its copies (OSDMonitor::check_failure, mon_osd_reporter_subtree_level).
 */
export function lacksReporters(
	{osdHosts, downReporters}: Ceph,
	isUp: (host: DeviceId) => boolean,
	isSilent = (host: DeviceId): boolean => !isUp(host),
): boolean {
	return (
		osdHosts.some(({device}) => isSilent(device)) &&
		osdHosts.filter(({device}) => isUp(device)).length < downReporters
	);
}

/** Why the OSDs that a design names are not run; `null`: they are, or it names none. */
export function whyNoOsds(network: Network): string | null {
	const {ceph} = network.workload;
	const layout = copyLayout(network);
	if (ceph === null || layout === null) {
		return null;
	}
	if (
		ceph.size > 1 &&
		layout.places.some(({hosts}) => hosts.some(({copiesMax}) => copiesMax > 1))
	) {
		return 'the simulator and the lab run one OSD a host, and this pool may keep several copies on one host.';
	}
	if (layout.copies < layout.minSize) {
		return 'the pool has room for fewer copies than `min_size`, so no write would ever complete.';
	}
	const lost = ceph.osdHosts.find(host =>
		ceph.publicNetwork.every(end => end.device !== host.device),
	);
	return lost === undefined ? null : `${lost.device} has no address on Ceph’s public network.`;
}
