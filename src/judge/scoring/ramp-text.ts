/** Words the result of a ramp: a scenario that raises loss or delay step by step, to find how much of it the cluster tolerates. */
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {describeDelayRamp, describeLossRamp, rampSteps} from '../checks/latency/_ramps.ts';

/** Returns `null` if the run is no ramp, or the design has no membership that it could break. */
export function rampText(network: Network, run: ScenarioRun): string | null {
	if (network.cluster === null) {
		return null;
	}
	const losses = rampSteps(network, [run], 'lossRatio');
	if (losses.length > 1) {
		return describeLossRamp(network, losses);
	}
	const delays = rampSteps(network, [run], 'oneWayDelayMs');
	return delays.length > 1 ? describeDelayRamp(network, delays) : null;
}
