/** The shortest intervals between round-trip probes at which they neither queue on a slow cable nor overload the Docker host's processors. */
import {groupBy} from '../../../core/group-by.ts';
import type {CableId} from '../../../core/ids.ts';
import {maxOf} from '../../../core/lists.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {cableOf, deviceOf} from '../../../model/network/queries/lookup.ts';
import {pathTo} from '../../../model/network/queries/path.ts';
import {cablesOf} from '../../../model/network/queries/storage-paths.ts';
import type {StackEnd} from '../../../model/network/workload.types.ts';
import {effectiveCable} from '../../interface/effective.ts';
import type {Lab} from '../lab.ts';
import {usesOpenVswitchInLab} from '../layer2/server-steps.ts';
import {hasOpenVswitch} from '../traffic/scale.ts';
import {probeFrameBits} from './slow-motion-scale.ts';

type Pairs = readonly (readonly [StackEnd, StackEnd])[];

/** The largest share of a cable that the probes of all pairs may use. */
const PROBES_RATIO_MAX = 0.1;

/** A measurement takes at least twenty round trips of each pair (slow-motion.ts), and this keeps those within five seconds. */
const INTERVAL_MS_MAX = 250;

/** Returns the interval between each pair's probes at which they use at most `PROBES_RATIO_MAX` of any cable, or `INTERVAL_MS_MAX` if that is less. */
export function gentleIntervalMs(
	{network, active}: Pick<Lab, 'network' | 'active'>,
	pairs: Pairs,
): number {
	const crossed = pairs.flatMap(pair => cablesBetween(network, pair));
	const intervalsMs = [...groupBy(crossed, id => id)].map(([id, crossings]) => {
		const {aToB, bToA} = effectiveCable(network, cableOf(network, id), active());
		const rateBps = Math.min(aToB.rateBps ?? Infinity, bToA.rateBps ?? Infinity);
		return (1000 * crossings.length * probeFrameBits(network)) / (PROBES_RATIO_MAX * rateBps);
	});
	return Math.min(INTERVAL_MS_MAX, maxOf(intervalsMs, 0));
}

/**
 * The time to leave between two round trips, for each Open vSwitch that they cross. An Open vSwitch needs a whole core for 2000 round trips
 * a second, and Ceph and other daemons without real-time priority then starve.
 */
export const OPEN_VSWITCH_GAP_MS = 1;

/**
 * Returns the most Open vSwitches that any pair's path crosses, also beneath a tunnel and on the way to its relay. It is at least 1 if the
 * design has an Open vSwitch anywhere.
 */
export function openVswitchHops(network: Network, pairs: Pairs): number {
	if (!hasOpenVswitch(network)) {
		return 0;
	}
	const counts = pairs.map(pair => {
		const ends = cablesBetween(network, pair)
			.map(id => cableOf(network, id))
			.flatMap(({a, b}) => [a, b])
			.filter(({device}) => usesOpenVswitchInLab(network, deviceOf(network, device)));
		return Math.ceil(ends.length / 2);
	});
	return Math.max(1, ...counts);
}

function cablesBetween(network: Network, [from, to]: Pairs[number]): readonly CableId[] {
	const path = pathTo(network, {from: from.device, address: to.address});
	return path === null ? [] : cablesOf(path);
}
