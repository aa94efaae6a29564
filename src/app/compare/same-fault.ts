/**
 * Makes a run in the earlier design suffer the same fault for the same time as in the changed one. Otherwise a scenario would choose its target and its
 * end anew for each design.
 */
import type {Effect} from '../../engines/interface/effect.types.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {runTimeline} from '../../engines/interface/timeline.ts';
import type {PlannedRun} from '../../engines/scenario/plan.types.ts';
import type {Cable, Network} from '../../model/network/network.types.ts';
import {cablesAreDead} from '../../engines/faults/_postconditions.ts';
import {cableOf} from '../../model/network/queries/lookup.ts';
import {findById} from '../../core/named-items.ts';

const REVERSED = {aToB: 'bToA', bToA: 'aToB', both: 'both'} as const;

/** Returns a function that aims a plan of the earlier design at what the run has cut, or `null` if that design has no such cable. */
export function aimAtSameCut(
	run: ScenarioRun,
	before: Network,
	after: Network,
): ((plan: PlannedRun) => PlannedRun) | null {
	const [cut, ...others] = runTimeline(after, run).faults.flatMap(({effects}) => effects);
	if (cut?.kind !== 'cut' || others.length > 0) {
		return null;
	}
	const now = cableOf(after, cut.cable);
	const endsOf = ({a, b}: Cable): string => [a.device, b.device].sort().join();
	const sameEnds = before.cables.filter(cable => endsOf(cable) === endsOf(now));
	const old = sameEnds.length === 1 ? sameEnds[0] : findById(sameEnds, now.id);
	if (old === undefined) {
		return null;
	}
	const direction = old.a.device === now.a.device ? cut.direction : REVERSED[cut.direction];
	const effects: readonly Effect[] = [{...cut, cable: old.id, direction}];
	const ensures = cablesAreDead([old.id], cut.mode, direction);
	return plan => ({
		...plan,
		steps: plan.steps.map(step =>
			step.kind === 'fault' ? {...step, fault: {...step.fault, effects, ensures}} : step,
		),
	});
}

/** Returns a function that keeps a plan's fault in force for at least as long as the run had it. */
export function holdAsLong(run: ScenarioRun, network: Network): (plan: PlannedRun) => PlannedRun {
	const {faults, repairMs} = runTimeline(network, run);
	const afterMs = Math.min(repairMs, faults[0]?.toMs ?? 0) - (faults[0]?.fromMs ?? 0);
	return plan => ({
		...plan,
		steps: plan.steps.map((step, index) => {
			const isOpenEnded = step.kind === 'wait' && step.until === 'settled';
			return isOpenEnded && plan.steps[index - 1]?.kind === 'fault' ? {...step, afterMs} : step;
		}),
	});
}
