/** A change must not look good only because less is known about the design afterwards. */
import {isSimulated} from '../../engines/simulator/lacks.ts';
import {ringBudgets} from '../../judge/checks/latency/_ranges.ts';
import {sharesSlowPing} from '../../model/network/delays/budget.ts';
import type {Network} from '../../model/network/network.types.ts';

/**
 * Whether a change would look good only because less is known afterwards: the simulator can no longer run the design, or corosync moves to an unmeasured
 * path that shares a part with a slow ping.
 */
export const escapesProof = (before: Network, after: Network): boolean =>
	(!isSimulated(after) && isSimulated(before)) ||
	(usesDoubtedPath(after) && !usesDoubtedPath(before));

const usesDoubtedPath = (network: Network): boolean =>
	network.delays.pings.length > 0 && ringBudgets(network).some(sharesSlowPing);
