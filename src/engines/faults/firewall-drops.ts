import {difference, isSubset} from 'es-toolkit/array';
import type {DeviceId} from '../../core/ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {Effect} from '../interface/effect.types.ts';
import {deviceAddressesOf} from '../interface/effective.ts';
import {nodesOf} from '../../model/workload/participants.ts';

import {defineFault, notRealisable} from './_fault.ts';
import {OF_SILENT_OUTAGE} from './_unseen.ts';
import {devicesOfTargets} from './_effects.ts';

export const firewallDrops = defineFault({
	kind: 'firewall-drops',
	title: 'Firewall that drops the cluster at',
	description:
		'A new rule on a node, or on another server such as the witness, drops what comes from the nodes and goes to them. ' +
		'Everybody else still reaches it, so that it looks healthy from outside.',
	accepts: ['node'],
	unseen: OF_SILENT_OUTAGE,
	start({network, targets}) {
		const withRule = devicesOfTargets(targets);
		const members = nodesOf(network);
		const pairs = withRule.flatMap((device, index) => {
			// Two nodes that both have the rule are one pair.
			const done = members.includes(device) ? withRule.slice(0, index + 1) : [];
			return difference(members, done).map(member => [device, member] as const);
		});
		if (pairs.length === 0) {
			throw notRealisable('The design has no other node to be cut off from.');
		}
		return pairs.flatMap(servers => [{kind: 'part', servers}, ...dropsInTunnels(network, servers)]);
	},
	ensures: ({network, targets}) =>
		devicesOfTargets(targets).map(device => ({
			kind: 'apart',
			sides: [[device], difference(nodesOf(network), [device])],
			networks: 'all',
		})),
});

/** A server that is no node has no such rule, and relays between the two inside a tunnel. So the rule covers their addresses in it too. */
function dropsInTunnels(
	network: Network,
	servers: readonly [DeviceId, DeviceId],
): readonly Effect[] {
	const nodes = nodesOf(network);
	const isRelayed = network.overlays
		.map(({members}) => members.map(({device}) => device))
		.some(
			members =>
				isSubset(members, servers) && difference(members, [...nodes, ...servers]).length > 0,
		);
	const addresses = servers.flatMap(server => deviceAddressesOf(network, server));
	return isRelayed ? [{kind: 'drop', servers, addresses}] : [];
}
