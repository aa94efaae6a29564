/**
 * A tunnel's daemon makes a new interface when it restarts. Corosync's multicast transport joins its group on that one only after it
 * has lost the token (totemudp.c, timer_function_netif_check_timeout). If the tunnel is back sooner, the node stays out.
 */
import type {Network, Overlay} from '../../../model/network/network.types.ts';
import {hasDaemon} from '../../../model/overlays/index.ts';

/** Returns the tunnel on whose own interface corosync joins its multicast group, if a daemon makes that interface. */
export function tunnelWithGroup({cluster, overlays}: Network): Overlay | undefined {
	const ends = cluster?.transport === 'udp' ? (cluster.rings[0]?.addresses ?? []) : [];
	return overlays
		.filter(overlay => hasDaemon(overlay))
		.find(({members}) =>
			members.some(member =>
				ends.some(({device, port}) => device === member.device && port === member.port),
			),
		);
}
