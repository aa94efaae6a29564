/** The model of a server's BMC that both engines share. Neither simulates the firmware. */
import type {DeviceId} from '../../core/ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import {fenceDeviceOf, fencersOf} from '../../model/network/queries/fencing.ts';
import {removal} from '../../model/network/queries/removal.ts';
import type {Effect} from './effect.types.ts';
import {timeMs} from '../../model/network/times.ts';

/** The parts of a fence through a BMC, in ninths of the whole. After the login, the power-off and the agent's polling until it is off run side by side. */
export function bmcTimes(network: Network): {
	loginMs: number;
	powerOffMs: number;
	confirmsMs: number;
} {
	const ninthMs = timeMs(network, 'bmc-fence') / 9;
	return {loginMs: ninthMs, powerOffMs: 2 * ninthMs, confirmsMs: 8 * ninthMs};
}

export type FenceObstacles = {
	/** Devices without power. */
	readonly off: readonly DeviceId[];
	readonly active: readonly Effect[];
};

/** Returns the nodes that can reach the target's fence device now. */
export function fencersNow(
	network: Network,
	target: DeviceId,
	{off, active}: FenceObstacles,
): readonly DeviceId[] {
	if (fenceDeviceOf(network.cluster, target)?.sharesPower === true && hasNoFeed(target, active)) {
		return [];
	}
	const cuts = active.flatMap(effect =>
		effect.kind === 'cut' && effect.direction === 'both' ? effect : [],
	);
	const cables = cuts.map(({cable}) => cable);
	const silentCables = new Set(cuts.flatMap(({cable, mode}) => (mode === 'silent' ? cable : [])));
	return fencersOf(network, target, {...removal({devices: off, cables}), silentCables});
}

/** Whether a server with two power supplies has lost both feeds. */
function hasNoFeed(server: DeviceId, active: readonly Effect[]): boolean {
	const lost = active.flatMap(effect =>
		effect.kind === 'supply' && effect.device === server ? effect.feed : [],
	);
	return new Set(lost).size > 1;
}
