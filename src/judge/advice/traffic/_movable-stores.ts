/** Finds the storage that a new network would relieve. */
import {possibleHosts} from '../../../model/network/queries/moved-guests.ts';
import {guestsOn} from '../../../model/workload/storage/kind.ts';
import type {DesignAsWritten} from '../_change.ts';
import {carriesStorage} from './_loaded-link.ts';
import type {ProblemToRepair} from '../_problems.ts';
import {corosyncLinks} from '../../checks/_network.ts';

type StoreName = 'ceph' | 'gluster';

export type MovableStores = {
	readonly stores: readonly StoreName[];
	/** Every server with a part in one of them, in the design's order. */
	readonly servers: readonly string[];
};

/** Returns the stores that share a network or all NICs with corosync, or else those that cross a public network. */
export function storesToMove(design: DesignAsWritten, {cause}: ProblemToRepair): MovableStores {
	const {spec, network} = design;
	const rings = corosyncLinks(network);
	const sharesEveryLink =
		rings.length > 0 && rings.every(({addresses}) => carriesStorage(network, addresses));
	const stores = (['ceph', 'gluster'] as const).filter(store => {
		const over = spec.stack[store]?.over;
		return (
			typeof over === 'string' &&
			(sharesEveryLink ||
				rings.some(ring => ring.over === over) ||
				cause === 'ring-on-public-network')
		);
	});
	return {stores, servers: storageServers(design, stores)};
}

function storageServers(
	{spec, network}: DesignAsWritten,
	stores: readonly StoreName[],
): readonly string[] {
	const cephClients = guestsOn(network.workload, 'ceph').flatMap(possibleHosts);
	const {ceph, gluster} = spec.stack;
	const named = new Set([
		...(stores.includes('ceph')
			? [...(ceph?.monitors ?? []), ...Object.keys(ceph?.osds ?? {}), ...cephClients]
			: []),
		...(stores.includes('gluster')
			? Object.values(gluster?.volumes ?? {}).flatMap(({bricks, clients = []}) => [
					...bricks,
					...clients,
				])
			: []),
	]);
	return Object.keys(spec.servers).filter(server => named.has(server));
}
