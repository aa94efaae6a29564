/** Finds the servers that form a cluster, with or without corosync. */
import type {DeviceId} from '../../core/ids.ts';
import type {Network} from '../network/network.types.ts';
import {memberIds, serverIds} from '../network/queries/lookup.ts';
import {sharedStores} from './storage/index.ts';

/** Returns corosync's nodes. Without corosync, it returns the servers that share storage or an address, in the network's order. */
export function participants({cluster, workload, devices}: Network): readonly DeviceId[] {
	if (cluster !== null) {
		return memberIds({cluster});
	}
	const {sanlock, addresses} = workload;
	const ends = [
		...sharedStores({workload}).flatMap(store => [...store.serverDaemons, ...store.clientDaemons]),
		...(sanlock?.hosts ?? []),
		...addresses.flatMap(({holders}) => holders),
	];
	const named = new Set([...ends, ...(workload.ceph?.osdHosts ?? [])].map(({device}) => device));
	return devices.map(({id}) => id).filter(id => named.has(id));
}

/** The servers that a scenario takes as the nodes: the participants, or all servers of a design that has none. */
export function nodesOf(network: Network): readonly DeviceId[] {
	const servers = participants(network);
	return servers.length > 0 ? servers : serverIds(network);
}
