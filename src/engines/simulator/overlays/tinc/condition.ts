/** The true condition of a connection between two tinc daemons, which they learn only from their pings. */
import type {DeviceId} from '../../../../core/ids.ts';
import {isDropped, isParted} from '../../net/fabric.ts';
import {isWayLossy, isWayOpen} from '../../net/way.ts';
import {underlayRoute} from '../tunnels.ts';
import {isActive} from './send-meta.ts';
import type {Tinc, TincNode} from './tinc.types.ts';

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

/** Whether ARP fails between two nodes. Behind a lost route or a firewall's rule it still works, and packets vanish in silence. */
export function failsArp(tinc: Tinc, a: TincNode, b: TincNode): boolean {
	const isOpen = (from: TincNode, to: TincNode): boolean =>
		isWayOpen(underlayRoute(tinc, from.host.device, to.id), PACKET_BYTES);
	const isFiltered = (from: TincNode, to: TincNode): boolean =>
		isParted(tinc.world.fabric, from.host.device, to.host.device) ||
		isDropped(tinc.world.fabric, from.host.device, to.member.underlayAddress);
	return !isFiltered(a, b) && !isFiltered(b, a) && !(isOpen(a, b) && isOpen(b, a));
}
