/** Whether a replication job can reach its target while faults are active. No engine replicates, so this follows from the paths. */
import {memoizePair} from '../../core/memoize.ts';
import type {Network} from '../../model/network/network.types.ts';
import {type GuestMove, replicationPairs} from '../../model/workload/traffic/networks.ts';
import {mtuGap} from './mtu-gaps.ts';
import {type BrokenParts, sshPaths} from './tcp-paths.ts';
import {networkUnder} from './network-under.ts';

const NOTHING_BROKEN: BrokenParts = {effects: [], devices: []};

/** The loss is an upper bound, so a path that is in doubt counts as none. */
export function hasReplicationPath(
	network: Network,
	move: GuestMove,
	broken = NOTHING_BROKEN,
): boolean {
	return replicationPairs(network, move).every(
		pair =>
			pair !== null &&
			sshPaths(network, broken).reach(pair, new Set()) === 'yes' &&
			mtuGap(network, broken.effects, address => pair.some(end => end.address === address)) ===
				null,
	);
}

/** Returns the network with the rates that faults leave, or `null` if they limit no cable between the two nodes. */
export function throttledNetwork(
	network: Network,
	move: GuestMove,
	broken: BrokenParts,
): Network | null {
	const isThrottled = listThrottles(broken).some(({cable}) =>
		replicationPairs(network, move).some(
			pair => pair !== null && sshPaths(network, broken).cablesBetween(pair).includes(cable),
		),
	);
	return isThrottled ? withThrottles(network, broken) : null;
}

const listThrottles = ({effects}: BrokenParts) =>
	effects.flatMap(effect =>
		effect.kind === 'impair' && effect.settings.rateBps !== undefined ? effect : [],
	);

const withThrottles = memoizePair((network: Network, broken: BrokenParts) =>
	networkUnder(network, listThrottles(broken)),
);
