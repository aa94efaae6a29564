/** A port that has to forward or to block in a changed tree does so only when the bridges' timers have run out. */
import {HELLOS_MISSED, SPANNING_TREE_TIMES} from '../../../model/cluster/layer2/times.ts';
import type {Network, PortRef} from '../../../model/network/network.types.ts';
import {cablesBeneath} from '../../../model/network/queries/cables-beneath.ts';
import {portKey} from '../../../model/network/queries/lookup.ts';
import {speakingBridges} from '../../../model/network/queries/spanning-tree.ts';
import {viewOf} from '../../../model/network/queries/view.ts';
import {timeMs} from '../../../model/network/times.ts';
import {byDamage, cableCondition, type Damage, isOff, removalByDamage} from './damage.ts';
import type {Countdown, Timer} from './timer.types.ts';

const {helloMs, maxAgeMs, forwardDelayMs, edgeDelayMs} = SPANNING_TREE_TIMES;

/** The old root's news age out, and then a port listens and learns. RSTP takes as long beside a bridge that speaks only STP. */
export const SPANNING_TREE_MS = maxAgeMs + 2 * forwardDelayMs;

export const spanningTreeTimer: Timer = network => {
	const bridges = speakingBridges(network);
	if (bridges.length === 0) {
		return null;
	}
	const rapidMs = HELLOS_MISSED * helloMs + Math.max(edgeDelayMs, timeMs(network, 'edge-port'));
	const durationMs = bridges.every(({rapid}) => rapid) ? rapidMs : SPANNING_TREE_MS;
	const ports = bridges.flatMap(bridge => bridge.ports.flat());
	return byDamage(damage => {
		const {blockedPorts} = viewOf(network, removalByDamage(damage));
		return ports
			.filter(port => hasLink(network, damage, port))
			.map(portKey)
			.map((key): Countdown => [
				`${key} ${blockedPorts.has(key) ? 'blocks' : 'forwards'}`,
				durationMs,
			]);
	});
};

/** A tunnel's port has no cable, and is up for as long as its server is. */
function hasLink(network: Network, damage: Damage, {device, port}: PortRef): boolean {
	const cables = cablesBeneath(network, device, port);
	return cables.length === 0
		? !isOff(damage, device)
		: cables.some(cable => cableCondition(network, damage, cable) !== 'unlinked');
}
