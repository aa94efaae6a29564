/** Stores as Proxmox VE's storages. */
import {isSubset, uniq, partition} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {StorageName} from '../../../model/network/workload.types.ts';
import {devicesOfEnds} from '../../../model/workload/storage/kind.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import {isProxmoxNode} from '../../procedures/servers.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';

/** Matches a valid storage id (pve-common, JSONSchema.pm, parse_storage_id) that the installer has not taken. */
const FREE_ID = /^(?!local(-lvm|-zfs|-btrfs)?$)[a-z][\w.-]*[a-z\d]$/i;

/** Returns a store's id in Proxmox VE: `vms` for `nfs:vms`, or `nfs-vms` if the short name is invalid or another store has it too. */
export function storageId(network: Network, store: StorageName): string {
	const shortOf = (name: string): string => name.slice(name.indexOf(':') + 1);
	const short = shortOf(store);
	const isOwn = sharedStores(network).every(({name}) => name === store || shortOf(name) !== short);
	return store === 'ceph' || (isOwn && FREE_ID.test(short))
		? short
		: store.replace(':', '-').replace(/[_-]$/, '$&0');
}

export type Clients = {readonly nodes: readonly DeviceId[]; readonly others: readonly DeviceId[]};

/** Nodes of Proxmox VE get a store through pvesm; other servers mount it themselves. */
export function clientsOf(network: Network, ends: readonly {readonly device: DeviceId}[]): Clients {
	const [nodes, others] = partition(uniq(devicesOfEnds(ends)), device =>
		isProxmoxNode(network, device),
	);
	return {nodes, others};
}

/** Returns the `--nodes` option for a storage. It is empty if all members use the storage. */
export const nodesFlag = (network: Network, nodes: readonly DeviceId[]): string =>
	isSubset(nodes, memberIds(network)) ? '' : ` --nodes ${nodes.join(',')}`;

/** Mounted now and at every boot. */
export const mountCommands = (source: string, folder: string, rest: string): readonly string[] => [
	`mkdir -p ${folder}`,
	`echo ${source} ${folder} ${rest} 0 0 >>/etc/fstab`,
	`mount ${folder}`,
];

/** Puts a volume group on a shared device, and adds that as a storage of these nodes. */
export const sharedLvmLines = (
	network: Network,
	{store, nodes}: {readonly store: StorageName; readonly nodes: readonly DeviceId[]},
	device: string,
): readonly string[] => {
	const id = storageId(network, store);
	return [
		`vgcreate ${id} ${device}`,
		`pvesm add lvm ${id} --vgname ${id} --shared 1 --content images,rootdir${nodesFlag(network, nodes)}`,
	];
};
