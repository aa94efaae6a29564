/** What the owner of two nodes can do without a third vote. */
import type {Network} from '../../../model/network/network.types.ts';
import {isProxmox} from '../../checks/_vendor-rules.ts';
import {hasHa} from '../../checks/latency/_loaded.ts';

/** Returns `null` unless the cluster is a pair without HA. With HA, the watchdog resets the survivor before anybody can act. */
export function describePairTakeover(network: Network): string | null {
	const {cluster} = network;
	const command = isProxmox(network) ? 'pvecm expected 1' : 'corosync-quorumtool -e 1';
	return cluster?.members.length === 2 && cluster.qdevice === null && !hasHa(network)
		? `Without a third vote, take over by hand: run \`${command}\` on the survivor, but only once the other node is certainly off.`
		: null;
}
