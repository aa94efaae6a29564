/** A change must not look good only because less is known about the design afterwards. */
import {isSimulated} from '../../engines/simulator/lacks.ts';
import {ringBudgets} from '../../judge/checks/latency/_ranges.ts';
import {sharesSlowPing} from '../../model/network/delays/budget.ts';
import type {Network} from '../../model/network/network.types.ts';

/** Whether a change leaves a design that no engine runs, or moves corosync to an unmeasured path that a slow ping has crossed. */
export const escapesProof = (before: Network, after: Network): boolean =>
	(!isSimulated(after) && isSimulated(before)) ||
	(usesDoubtedPath(after) && !usesDoubtedPath(before));

const usesDoubtedPath = (network: Network): boolean =>
	network.delays.pings.length > 0 && ringBudgets(network).some(sharesSlowPing);
