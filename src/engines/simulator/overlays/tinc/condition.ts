/** The true condition of a connection between two tinc daemons, which they learn only from their pings. */
import type {DeviceId} from '../../../../core/ids.ts';
import {isWayLossy, isWayOpen} from '../../net/way.ts';
import {underlayRoute} from '../tunnels.ts';
import {isActive} from './talk.ts';
import type {Tinc} from './tinc.types.ts';

/** The size of a small packet of the tunnel, such as a ping or a CARP advertisement. */
const PACKET_BYTES = 128;

/** Returns the condition in one direction. */
export function conditionOf(
	tinc: Tinc,
	from: DeviceId,
	to: DeviceId,
): 'sound' | 'lossy' | 'silent' {
	const node = tinc.nodes.get(from);
	if (node === undefined || node.frozen || !isActive(node, to)) {
		return 'silent';
	}
	const route = underlayRoute(tinc, node.host.device, to);
	if (!isWayOpen(route, PACKET_BYTES)) {
		return 'silent';
	}
	return isWayLossy(route) ? 'lossy' : 'sound';
}
