/** A scenario that raises loss or delay step by step asks how much of it the cluster takes. */
import {formatDurationMs} from '../../core/units.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {percent} from '../checks/_words.ts';
import {rampRoundTripsText, type RampStep, rampSteps} from '../checks/latency/_ramps.ts';

/** `null`: the run is no ramp. A delay is told as a round trip, unless the scenario timed none. */
export function rampText(network: Network, run: ScenarioRun): string | null {
	const losses = rampSteps(network, [run], 'lossRatio');
	if (losses.length > 1) {
		return onEachCable(losses, ratio => `${percent(ratio)} loss`);
	}
	const delays = rampSteps(network, [run], 'oneWayDelayMs');
	return delays.length > 1
		? rampRoundTripsText(delays) ||
				onEachCable(delays, ms => `${formatDurationMs(ms)} of one-way delay`)
		: null;
}

function onEachCable(steps: readonly RampStep[], text: (value: number) => string): string {
	const broken = steps.find(({broke}) => broke);
	const held = steps.slice(0, broken && steps.indexOf(broken)).at(-1);
	return [
		...(held === undefined ? [] : [`stable up to ${text(held.value)} on each cable`]),
		...(broken === undefined ? [] : [`memberships changed at ${text(broken.value)}`]),
	].join('; ');
}
