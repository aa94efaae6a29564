/** How much idle round trips can differ because of the cables. */
import type {Impairment} from '../../model/network/network.types.ts';

/** Returns the most that jitter moves a round trip away from the median. A round trip through a hub crosses a cable twice in each direction. */
export function cableSpreadMs(cables: readonly Record<'aToB' | 'bToA', Impairment>[]): number {
	const lines = cables.flatMap(({aToB, bToA}) => [aToB, bToA]);
	return lines.some(mayHoldFramesBack)
		? Infinity
		: 2 * lines.reduce((sum, {jitterMs}) => sum + jitterMs, 0);
}

/** Below this rate, one full frame of a daemon ahead of a probe takes longer than the processing spread. */
const SLOW_BPS = 40e6;

/**
 * Whether a cable can delay frames beyond its jitter. Loss counts, because a tunnel over TCP retransmits while later
 * frames wait.
 */
function mayHoldFramesBack(line: Impairment): boolean {
	const {lossRatio, burstLoss, corruptRatio, reorderRatio, rateBps} = line;
	return (
		lossRatio + corruptRatio + reorderRatio > 0 ||
		burstLoss !== null ||
		(rateBps ?? Infinity) < SLOW_BPS
	);
}
