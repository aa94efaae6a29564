/** Detects nodes behind different NAT routers that no tunnel joins. Advice to add a route or a cable would not help them. */
import type {DeviceId} from '../../core/ids.ts';
import {memoize} from '../../core/memoize.ts';
import type {Network} from '../../model/network/network.types.ts';
import {courseOf} from '../../model/network/queries/legs.ts';
import {cableOf} from '../../model/network/queries/lookup.ts';
import {unjoinedByAll} from '../../model/network/queries/unjoined-pairs.ts';
import {corosyncLinks} from './_network.ts';

export const ADD_A_TUNNEL =
	'Join the nodes by a tunnel, and move corosync’s link onto it: `tailscale` or `zerotier`, which pass NAT at both ends, ' +
	'or `wireguard` between their routers. Ping through it before you buy anything.';

/** Whether the design has no tunnel, and each of two nodes sends the other's packets through a router to a provider. */
export const lacksTunnel = memoize((network: Network): boolean => {
	const rings = corosyncLinks(network);
	const endsAtProvider = (from: DeviceId, to: DeviceId): boolean => {
		const address = rings[0]?.addresses.find(({device}) => device === to)?.address;
		const last = address === undefined ? undefined : courseOf(network, {from, address}).legs.at(-1);
		const cable = last?.route.port.cable ?? null;
		return last?.from !== from && cable !== null && cableOf(network, cable).kind === 'uplink';
	};
	return (
		network.overlays.length === 0 &&
		unjoinedByAll(network, rings).some(([a, b]) => endsAtProvider(a, b) && endsAtProvider(b, a))
	);
});
