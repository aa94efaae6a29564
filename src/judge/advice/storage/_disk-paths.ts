/** How the hosts and controllers of a disk on a SAN are cabled. */
import {groupBy} from '../../../core/group-by.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {writtenDisks} from '../../../model/design/storage.ts';
import type {Network, PortRef} from '../../../model/network/network.types.ts';
import {arrayOf, arraysServing} from '../../../model/network/queries/arrays.ts';
import {pathsOf} from '../../../model/network/queries/disk-paths.ts';
import {portKey} from '../../../model/network/queries/lookup.ts';
import type {SharedDisk} from '../../../model/network/workload.types.ts';
import type {Store} from '../../../model/workload/storage/kind.ts';
import {nicsBeneath} from '../cabling/_cabling.ts';
import {type CausedLoss, isDeviceLost} from '../_caused-losses.ts';
import type {DesignAsWritten} from '../_change.ts';
import {corosyncLinks} from '../../checks/_network.ts';

/** The block devices that get their redundancy from multipath: those on an array, and those with several paths. */
export function multipathDisks({spec, network}: DesignAsWritten): readonly SharedDisk[] {
	const stores = writtenDisks(spec).map(({kind, name}) => `${kind}:${name}`);
	return network.workload.sharedDisks.filter(
		disk =>
			stores.includes(disk.store) &&
			(disk.multipath !== null || arraysServing(network.workload, disk).length > 0),
	);
}

/** Returns a disk's ports for each host and controller. A host's port counts if the design names it, even if it reaches no target. */
export function diskPortsByMachine(
	spec: DesignSpec,
	disk: SharedDisk,
): ReadonlyMap<string, readonly PortRef[]> {
	const written = writtenDisks(spec).find(({kind, name}) => `${kind}:${name}` === disk.store);
	const hosts = disk.initiators.flatMap(({device}) =>
		[written?.disk.over ?? []]
			.flat()
			.flatMap(over => (typeof over === 'string' ? over : (over[device] ?? [])))
			.map(port => ({device, port})),
	);
	const targets = pathsOf(disk).map(({target}) => target);
	const ends = new Map([...hosts, ...targets].map(end => [portKey(end), end]));
	return groupBy([...ends.values()], ({device}): string => device);
}

/**
 * Whether the disk gets its redundancy from bonds in one subnet, rather than from a network for each path. It does if a host
 * already has a bond, or if its only storage NIC also carries the only corosync link.
 */
export function usesBonds({spec, network}: DesignAsWritten, disk: SharedDisk): boolean {
	const ports = diskPortsByMachine(spec, disk);
	const corosync = corosyncLinks(network).map(({addresses}) => addresses.map(portKey));
	const isOnlyNetwork = (end: PortRef): boolean =>
		ports.get(end.device)?.length === 1 &&
		corosync.length === 1 &&
		corosync.flat().includes(portKey(end));
	return disk.initiators.some(end => nicsBeneath(network, end).length > 1 || isOnlyNetwork(end));
}

/** Whether a store is on separate storage servers, and one of the failures takes them all. */
export const failTogether = (
	network: Network,
	{dataHosts}: Store,
	losses: readonly CausedLoss[],
): boolean =>
	dataHosts.every(host => arrayOf(network, host)?.controllers.length === 1) &&
	losses.some(loss => dataHosts.every(host => isDeviceLost(loss, host)));
