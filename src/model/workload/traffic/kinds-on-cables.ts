/** Finds which kinds of bulk traffic a cable can carry, whatever fails. */
import type {CableId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Network, PortRef} from '../../network/network.types.ts';
import {deviceOf} from '../../network/queries/lookup.ts';
import {mastersOf} from '../../network/queries/masters.ts';
import {NOTHING_REMOVED} from '../../network/queries/removal.ts';
import type {TrafficKind} from '../../network/traffic.types.ts';
import {isCable, lanesOf} from './channels.ts';
import {flowsOf} from './flows.ts';

/**
 * Returns the kinds of traffic on each cable. A cable that is not listed may carry anything. Only the routing table
 * and ARP put packets on a server's NIC that is in no bond or bridge, and no failure changes either. So such a NIC
 * carries at most what it carries while all is well. Tunnels and routing protocols can move traffic anywhere.
 */
export const kindsOnCables = memoize(
	(network: Network): ReadonlyMap<CableId, ReadonlySet<TrafficKind>> => {
		if (network.routing !== null || network.overlays.length > 0) {
			return new Map();
		}
		const kinds = new Map(
			network.cables
				.filter(({a, b}) => isPlainNic(network, a) || isPlainNic(network, b))
				.map(({id}) => [id, new Set<TrafficKind>()]),
		);
		for (const lane of lanesOf(network, NOTHING_REMOVED)) {
			for (const flow of flowsOf(network)) {
				const route = lane(flow);
				if (route === null) {
					// A failure that breaks a loop may give this flow a route.
					return new Map();
				}
				route.channels.filter(isCable).forEach(({cable}) => kinds.get(cable)?.add(flow.kind));
			}
		}
		return kinds;
	},
);

function isPlainNic(network: Network, port: PortRef): boolean {
	const {kind, ports} = deviceOf(network, port.device);
	const hasVlans = ports.some(({over}) => over?.kind === 'vlan' && over.port === port.port);
	return kind === 'server' && !hasVlans && mastersOf(network, port).length === 0;
}
