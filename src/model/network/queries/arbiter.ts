/** Which members can hold a TCP session with the quorum device's server. */
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../network.types.ts';
import {memberIds, portOf} from './lookup.ts';
import {answerQuestion} from './nat.ts';
import {pathTo} from './path.ts';
import {NOTHING_REMOVED, type Removal} from './removal.ts';
import {routedEnds} from './routed-hops.ts';
import {routeOf, sourceAddress} from './routes.ts';

/** Running members whose packets get to the arbiter's address, and the answers back; empty without a qdevice. */
export function arbiterReach(
	network: Network,
	removal: Removal = NOTHING_REMOVED,
): ReadonlySet<DeviceId> {
	return new Set(memberIds(network).filter(device => reachesArbiter(network, device, removal)));
}

/** Whether one node's packets get to the arbiter's address, and the answers back. */
export function reachesArbiter(network: Network, device: DeviceId, removal: Removal): boolean {
	const {members = [], qdevice = null} = network.cluster ?? {};
	if (qdevice === null || members.every(member => member.device !== device)) {
		return false;
	}
	const there = pathTo(network, {from: device, address: qdevice.address}, removal);
	const routed = routedEnds(network, {from: device, address: qdevice.address});
	const source =
		there &&
		(routed?.from.address ??
			sourceAddress(
				portOf(network, there.fromPort),
				qdevice.address,
				routeOf(network, device, qdevice.address)?.gateway,
			));
	return (
		source !== null &&
		pathTo(network, answerQuestion(network, qdevice.device, source), removal) !== null
	);
}
