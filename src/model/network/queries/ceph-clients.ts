/** The servers that cannot be clients of Ceph. */
import type {DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Network} from '../network.types.ts';
import {portOf} from './lookup.ts';
import {pathTo} from './path.ts';
import {routeOf} from './routes.ts';

/**
 * Returns the servers that have no address on Ceph's public network, and no route to it and back. A design need not describe the
 * routers, so a gateway at both ends is enough. The monitors' default route counts only if it is on that network.
 */
export const withoutWayToCeph = memoize((network: Network): ReadonlySet<DeviceId> => {
	const {monitors = [], publicNetwork = []} = network.workload.ceph ?? {};
	const isRouted = (server: DeviceId): boolean =>
		monitors.some(monitor => {
			const {device, port, address} = monitor;
			const sourceAddresses = routeOf(network, server, address)?.port.addresses ?? [];
			return sourceAddresses.some(
				client =>
					portOf(network, monitor).gateway !== null ||
					routeOf(network, device, client.address)?.port.name === port ||
					pathTo(network, {from: server, address}) !== null,
			);
		});
	return new Set(
		network.devices
			.filter(({kind}) => kind === 'server' && monitors.length > 0)
			.map(({id}) => id)
			.filter(id => !publicNetwork.some(({device}) => device === id) && !isRouted(id)),
	);
});
