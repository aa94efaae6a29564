/**
 * The kernel's routes from server to server, as `ip -tshort monitor route` prints them when FRR changes one (iproute2,
 * ip/iproute.c):
 *
 *   [2026-12-21T12:02:31.704133] 10.15.15.2 nhid 14 via 10.15.15.3 dev eth2 proto openfabric metric 20 onlink
 *   [2026-12-21T12:02:35.120450] Deleted 10.15.15.2 nhid 14 via 10.15.15.3 dev eth2 proto openfabric metric 20 onlink
 */
import type {DeviceId} from '../../../core/ids.ts';
import type {Network, PortRef} from '../../../model/network/network.types.ts';
import {lookupOf} from '../../../model/network/queries/lookup.ts';
import {neighbourHops} from '../../../model/network/queries/routed-hops.ts';
import type {Stamped} from '../corosync/corosync-log.ts';

/** Returns a reader that makes `route` events of such lines. Their stamps are cut to milliseconds and read as UTC, the containers' zone. */
export function routeReader(network: Network, node: DeviceId): (line: string) => Stamped | null {
	return line => {
		const [, stamp = '', deleted, address = '', via = '', port = ''] =
			/^\[([^\]]+)\] (Deleted )?(\S+)(?: nhid \d+)? via (\S+) dev (\S+)/.exec(line) ?? [];
		const peer = network.routing?.servers.find(server => server.address === address)?.device;
		if (peer === undefined) {
			return null;
		}
		const next =
			lookupOf(network).serverPorts.get(via)?.device ??
			neighbourAt(network, {device: node, port}, peer);
		return {
			unixMs: Date.parse(`${stamp.slice(0, 23)}Z`),
			happening: {kind: 'route', node, peer, via: deleted === undefined ? next : null},
		};
	};
}

/** Over IPv6 the next hop is a link-local address, which no design has. The interface tells whose it is. */
function neighbourAt(network: Network, {device, port}: PortRef, peer: DeviceId): DeviceId | null {
	const neighbours = neighbourHops(network, device)
		.filter(({from}) => from.port === port)
		.map(({to}) => to.device);
	return neighbours.includes(peer) ? peer : (neighbours[0] ?? null);
}
