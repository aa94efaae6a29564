/** Calculates what a full queue in front of a cable does to the frames behind it. */
import type {CableId} from '../../core/ids.ts';
import type {Impairment, Network} from '../../model/network/network.types.ts';
import {queueMs} from '../../model/workload/traffic/share.ts';
import {notRealisable} from './_fault.ts';
import {cableOf} from '../../model/network/queries/lookup.ts';

/** Both directions of a cable, each with the design's own settings. */
export const directionsOf = (network: Network, cable: CableId) =>
	(['aToB', 'bToA'] as const).map(direction => ({
		direction,
		designed: cableOf(network, cable).impairment[direction],
	}));

/** How long a frame waits behind the full queue. `written` is a size in bytes that replaces the design's. */
export function waitingMs(
	cable: CableId,
	{rateBps, queueBytes}: Impairment,
	written?: number,
): number {
	if (rateBps === null) {
		throw notRealisable(
			`The cable "${cable}" has no rate, so that nothing fills it.`,
			'Give it a `rate` in the design.',
		);
	}
	return queueMs(written ?? queueBytes, rateBps);
}
