/** Turns a click into what the simulator does. */
import type {Network} from '../../model/network/network.types.ts';
import {parseScenario} from '../../engines/scenario/load-scenario.ts';
import {planRuns} from '../../engines/scenario/plan.ts';
import type {PlannedFault} from '../../engines/scenario/plan.types.ts';
import type {ClickedFault} from './clicks.ts';

export type PlannedClick = {readonly fault: PlannedFault; readonly forMs: number | null};

/** Returns the effects of a step on this network. Throws the error that a scenario file with this step would get (exit code 65). */
export function plannedClick(network: Network, step: ClickedFault): PlannedClick {
	const scenario = parseScenario(
		JSON.stringify({schemaVersion: 2, name: 'click', steps: [step]}),
		'clicks',
	);
	const [run] = planRuns([scenario], {network, seed: 1});
	const [planned] = run?.steps ?? [];
	if (planned?.kind !== 'fault') {
		throw new Error(run?.refusal ?? 'A click breaks exactly one thing');
	}
	return {fault: planned.fault, forMs: planned.forMs};
}
