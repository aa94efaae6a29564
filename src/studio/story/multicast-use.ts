import {uniq} from 'es-toolkit/array';
import {listed} from '../../core/text.ts';
import type {Network} from '../../model/network/network.types.ts';

/** Says what in a design depends on multicast. */
export function describeMulticastUse({cluster, workload}: Network): string {
	const addresses = workload.addresses.filter(({unicast}) => !unicast);
	const users = [
		...(cluster?.transport === 'udp' ? ['corosync'] : []),
		...uniq(addresses.map(({kind}) => kind)),
	];
	const corosync =
		cluster === null || cluster.transport === 'udp' ? '' : ' This corosync sends none.';
	return users.length === 0
		? `Nothing in this design uses multicast.${corosync}`
		: `Multicast is used by ${listed(users)}.${corosync}`;
}
