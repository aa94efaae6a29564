/** A run learns the state of a store from its users. While none of them runs, only the store's own servers tell. */
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';

/** Whether enough of the store's servers run to serve a client that came back. */
export function wouldServe(network: Network, name: string, idle: ReadonlySet<DeviceId>): boolean {
	const store = sharedStores(network).find(candidate => candidate.name === name);
	const runs = (server: DeviceId): boolean => !idle.has(server);
	if (store?.dataHosts.some(runs) !== true) {
		return false;
	}
	const isPowered = (server: DeviceId): boolean =>
		runs(server) || store.clients?.includes(server) === true;
	const {users} = store.availability(network)({
		isPowered,
		runs,
		isQuorate: () => true,
		hasLink: ({device}) => runs(device),
		connected: (from, to) => isPowered(from) && isPowered(to),
	});
	return users.length > 0;
}
