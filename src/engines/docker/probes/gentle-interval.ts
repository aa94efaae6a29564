/** How rarely pairs must be probed so that the probes neither wait for each other on a slow cable, nor take the host's processors. */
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

/** Keeps a round of twenty probes within five seconds. */
const INTERVAL_MS_MAX = 250;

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
 * The shortest gap between round trips for each Open vSwitch that they cross. At 2000 round trips a second one needs a whole core, and
 * Ceph and other daemons without real-time priority then starve.
 */
export const OPEN_VSWITCH_GAP_MS = 1;

/**
 * How often the longest path of these pairs crosses an Open vSwitch, also beneath a tunnel and on the way to its relay. One that is only
 * beside the paths counts once.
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
