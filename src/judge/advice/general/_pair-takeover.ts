/** What the owner of two nodes can do without a third vote. */
import type {Network} from '../../../model/network/network.types.ts';
import {hasHa} from '../../checks/latency/_loaded.ts';
import {expectVotes} from '../../impact/takeover-votes.ts';

/** Returns `null` unless the cluster is a pair without HA. With HA, the watchdog resets the survivor before anybody can act. */
export function describePairTakeover(network: Network): string | null {
	const {cluster} = network;

	return cluster?.members.length === 2 && cluster.qdevice === null && !hasHa(network)
		? `Without a third vote, take over by hand: run \`${expectVotes(cluster, 1)}\` on the survivor, but only once the other node is certainly off.`
		: null;
}
