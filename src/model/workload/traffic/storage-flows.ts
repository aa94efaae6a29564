/** Lists between which addresses each kind of storage moves bulk data. */
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../network/network.types.ts';
import {pathsOf} from '../../network/queries/disk-paths.ts';
import {drbdMeshOf} from '../../network/queries/drbd-connections.ts';
import type {
	DrbdResource,
	SharedDisk,
	StackEnd,
	StorageName,
} from '../../network/workload.types.ts';
import {applyAdapters} from '../storage/index.ts';
import {devicesOfEnds, guestsOn, type StorageAdapters} from '../storage/kind.ts';

/** Data goes both ways between each of `ones` and each of `others`. */
export type Exchange = {
	readonly kind: 'disks' | 'rebuild';
	readonly ones: readonly StackEnd[];
	readonly others: readonly StackEnd[];
};

export function storageExchanges(network: Network): readonly Exchange[] {
	return applyAdapters(network.workload, EXCHANGES, network).flat();
}

const EXCHANGES: StorageAdapters<Network, readonly Exchange[]> = {
	ceph: (clusters, network) =>
		clusters.flatMap(({publicNetwork, clusterNetwork, osdHosts}) => {
			const hosts = new Set(osdHosts.map(({device}) => device));
			const osds = publicNetwork.filter(({device}) => hosts.has(device));
			const clients = publicNetwork.filter(({device}) => hasGuests(network, device, 'ceph'));
			const replicating = clusterNetwork.length === 0 ? osds : clusterNetwork;
			return [
				{kind: 'rebuild', ones: replicating, others: replicating},
				{kind: 'disks', ones: [...osds, ...clients], others: osds},
				{kind: 'disks', ones: clusterNetwork, others: clusterNetwork},
			];
		}),
	gluster: volumes =>
		volumes.flatMap(({bricks, arbiter, clients}) => {
			const withData = arbiter ? bricks.slice(0, -1) : bricks;
			const arbiterHost = arbiter ? bricks.at(-1)?.device : undefined;
			const writers = clients.filter(({device}) => device !== arbiterHost);
			return [
				{kind: 'rebuild', ones: withData, others: withData},
				{kind: 'disks', ones: writers, others: withData},
			];
		}),
	iscsi: disks => disks.flatMap(sharedDiskExchanges),
	nvme: disks => disks.flatMap(sharedDiskExchanges),
	hba: disks => disks.flatMap(sharedDiskExchanges),
	nas: shares => shares.flatMap(sharedDiskExchanges),
	drbd: (resources, network) => resources.flatMap(resource => drbdExchanges(resource, network)),
	// Replication jobs use the replication network, which is not a setting of the storage.
	replicated: () => [],
};

function drbdExchanges(resource: DrbdResource, network: Network): readonly Exchange[] {
	const {nodes, copies, store, sideConnections} = resource;
	const diskful = nodes.slice(0, copies);
	const writes = ({device}: StackEnd): boolean => hasGuests(network, device, store);
	const diskless = drbdMeshOf(resource).slice(copies).filter(writes);
	return [
		{kind: 'rebuild', ones: diskful, others: diskful},
		{kind: 'disks', ones: [...diskful, ...diskless], others: diskful},
		...sideConnections
			.filter(
				([inside, outside]) => devicesOfEnds(diskful).includes(inside.device) && writes(outside),
			)
			.map(([inside, outside]): Exchange => ({kind: 'disks', ones: [outside], others: [inside]})),
	];
}

function sharedDiskExchanges(disk: SharedDisk): readonly Exchange[] {
	return pathsOf(disk).map(({target, initiators}) => ({
		kind: 'disks',
		ones: initiators,
		others: [target],
	}));
}

function hasGuests({workload}: Network, device: DeviceId, store: StorageName): boolean {
	return guestsOn(workload, store).some(({server}) => server === device);
}
