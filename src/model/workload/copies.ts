/** Where the data of a guest or a store is, whatever the kind of storage. */
import {uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../core/ids.ts';
import type {Network} from '../network/network.types.ts';
import {arrayOf} from '../network/queries/arrays.ts';
import {copyLayout, hasEveryObject} from '../network/queries/ceph-copies.ts';
import type {Guest} from '../network/workload.types.ts';
import {findStore} from './storage/index.ts';
import type {Store} from './storage/kind.ts';

export type Copies = {
	/** An array holds one copy, however many controllers it has. */
	readonly count: number;
	/** The servers and controllers that hold them. The list is empty if the design does not say. */
	readonly hosts: readonly DeviceId[];
	/** Whether some data has no copy left without these devices. */
	readonly areLostWith: (destroyed: readonly DeviceId[]) => boolean;
};

export function copiesOfStore(network: Network, {name, dataHosts, arbiter}: Store): Copies {
	const {ceph} = network.workload;
	if (name !== 'ceph' || ceph === null) {
		return wholeCopiesOn(
			network,
			dataHosts.filter(host => host !== arbiter),
		);
	}
	const layout = copyLayout(network);
	return {
		count: layout?.copies ?? ceph.size,
		hosts: dataHosts,
		areLostWith: destroyed =>
			layout !== null && !hasEveryObject(layout, host => !destroyed.includes(host)),
	};
}

export function copiesOfGuest(network: Network, {storage, server, replication}: Guest): Copies {
	const store = findStore(network, storage);
	return store
		? copiesOfStore(network, store)
		: wholeCopiesOn(network, [server, ...(replication?.devices ?? [])]);
}

/** Returns `null` without a backup job. A backup server that is a guest keeps the backups on its own disk, and has none of itself. */
export function backupsOf(network: Network, guest?: Guest): Copies | null {
	const server = network.traffic.backup?.ends[0]?.device;
	if (server === undefined || guest?.machine === server) return null;
	const asGuest = network.workload.services.find(({machine}) => machine === server);
	return asGuest ? copiesOfGuest(network, asGuest) : wholeCopiesOn(network, [server]);
}

/** The devices that hold their disks together with this one: the controllers of its array, or it alone. */
export const machineOf = (network: Network, host: DeviceId): readonly DeviceId[] =>
	arrayOf(network, host)?.controllers ?? [host];

function wholeCopiesOn(network: Network, holders: readonly DeviceId[]): Copies {
	const hosts = uniq(holders.flatMap(host => machineOf(network, host)));
	return {
		count: new Set(hosts.map(host => machineOf(network, host)[0])).size,
		hosts,
		areLostWith: destroyed => hosts.every(host => destroyed.includes(host)),
	};
}
