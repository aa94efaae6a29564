/** Calculates the data and flows of Ceph's rebuild after the loss of a host. Guests' disks count as full. */
import {sumBy} from 'es-toolkit/math';
import type {DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Network} from '../../network/network.types.ts';
import {deviceOf} from '../../network/queries/lookup.ts';
import type {Flow} from '../../network/traffic.types.ts';
import {
	BACKFILL_FULL_RATIO,
	type RebuildGroup,
	rebuildGroups,
	usableBytes,
} from '../storage/_ceph-capacity.ts';
import {guestsOn} from '../storage/kind.ts';
import {flowsOf} from './flows.ts';

export type Rebuild = {
	readonly bytes: number;
	/** The flows of the rebuild. Each carries an equal share of the bytes. */
	readonly flows: readonly Flow[];
	/** Whether the rebuild must wait for a replacement, because no other host can take the copies. */
	readonly needsReplacement: boolean;
};

/** Caches a group's usable space, which is expensive to calculate and the same for every lost host. */
const usableBytesOf = memoize((network: Network) =>
	memoize((group: RebuildGroup) => {
		const disks = hostsOf(group.places).map(host => [host, diskBytesOf(network, host)] as const);
		return usableBytes(group, new Map(disks));
	}),
);

/**
 * Returns the rebuild of the lost host's share of the copies. The share follows from the hosts' disk sizes, or else
 * from their numbers of OSDs. Returns `null` if the design states no sizes, or no copy is left to read from.
 */
export function cephRebuild(network: Network, lost: DeviceId): Rebuild | null {
	const {ceph} = network.workload;
	const group = rebuildGroups(network).find(({places}) => hostsOf(places).includes(lost));
	if (ceph === null || group === undefined || ceph.size < 2) {
		return null;
	}
	const hosts = hostsOf(group.places);
	const dataBytes = sumBy(guestsOn(network.workload, 'ceph'), ({diskBytes}) => diskBytes);
	const disks = new Map(hosts.map(host => [host, diskBytesOf(network, host)]));
	const isSized = [...disks.values()].every(bytes => bytes > 0);
	const weightOf = (host: DeviceId): number =>
		(isSized ? disks.get(host) : ceph.osdHosts.find(({device}) => device === host)?.osds) ?? 0;
	const share = weightOf(lost) / sumBy(hosts, weightOf);
	const {copiesMax = 1} =
		group.places.flatMap(place => place.hosts).find(({host}) => host === lost) ?? {};
	const copies = Math.min(group.copies * share, copiesMax);
	const bytes = dataBytes > 0 ? dataBytes * copies : diskBytesOf(network, lost);
	const hasRoom =
		!isSized || group.copies * dataBytes <= BACKFILL_FULL_RATIO * usableBytesOf(network)(group);
	const needsReplacement = !group.spareHosts.includes(lost) || !hasRoom;
	const addresses = new Set(
		[...ceph.publicNetwork, ...ceph.clusterNetwork].map(({address}) => address),
	);
	const flows = flowsOf(network).filter(
		({kind, from, to, address}) =>
			kind === 'rebuild' &&
			addresses.has(address ?? '') &&
			from.device !== lost &&
			[from, to].every(({device}) => hosts.includes(device)) &&
			(to.device === lost) === needsReplacement,
	);
	return bytes > 0 && flows.length > 0 ? {bytes, flows, needsReplacement} : null;
}

const hostsOf = (places: ReturnType<typeof rebuildGroups>[number]['places']): readonly DeviceId[] =>
	places.flatMap(({hosts}) => hosts.map(({host}) => host));

function diskBytesOf(network: Network, host: DeviceId): number {
	const device = deviceOf(network, host);
	return device.kind === 'server' ? (device.resources?.diskBytes ?? 0) : 0;
}
