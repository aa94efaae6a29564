/** Checks that each fault does what it says: before a run by its effects, and afterwards by the history. A run with one that misses is no evidence. */
import {ofKind} from '../../core/of-kind.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {ScenarioRun} from '../interface/run.types.ts';
import {findUnmetByEffects} from '../readings/faults/unmet-by-effects.ts';
import {findUnmetInHistory} from '../readings/faults/unmet-in-history.ts';
import type {PlannedAction, PlannedFault} from './plan.types.ts';

type Stated = Pick<PlannedFault, 'id' | 'title' | 'effects' | 'ensures'>;

export const faultsOfSteps = (steps: readonly PlannedAction[]): readonly PlannedFault[] =>
	steps.flatMap(step => {
		if (step.kind === 'ramp') {
			return step.faults;
		}
		return step.kind === 'fault' ? step.fault : [];
	});

export const endedByMiss = (reason: string) =>
	({status: 'failed', reason, hasMissedFault: true}) as const;

/** Returns a sentence on the first fault whose effects do not make true what it ensures, or `null`. */
export function whyFaultWouldMiss(network: Network, faults: readonly Stated[]): string | null {
	const [reason = null] = faults.flatMap(({title, effects, ensures = []}) => {
		const [unmet] =
			effects.length === 0
				? ['it finds nothing to act on']
				: ensures.flatMap(wanted => findUnmetByEffects(wanted, {network, effects}) ?? []);
		return unmet === undefined ? [] : `“${title}” cannot be injected: ${unmet}.`;
	});
	return reason;
}

/** Returns the run as one that was not completed, if its history contradicts what one of these faults ensures. */
export function unlessFaultMissed(
	network: Network,
	run: ScenarioRun,
	faults: readonly Stated[],
): ScenarioRun {
	const starts = run.status === 'completed' ? ofKind(run.events, 'fault') : [];
	const [reason] = faults.flatMap(({id, title, ensures = []}) => {
		const start = starts.find(event => event.id === id);
		const [unmet] = ensures.flatMap(
			wanted => (start && findUnmetInHistory(wanted, {network, run, start})) ?? [],
		);
		return unmet === undefined ? [] : `“${title}” did not take place: ${unmet}.`;
	});
	return reason === undefined ? run : {...run, ...endedByMiss(reason)};
}

/** A saved run does not keep what its faults ensure. It still shows a fault without effects, and an order that was refused. */
export function unlessSavedFaultMissed(network: Network, run: ScenarioRun): ScenarioRun {
	const faults = ofKind(run.events, 'fault')
		.filter(({action}) => action === 'start')
		.map((start): Stated => ({...start, ensures: [{kind: 'carried-out'}]}));
	const reason = whyFaultWouldMiss(network, faults);
	return reason === null
		? unlessFaultMissed(network, run, faults)
		: {...run, ...endedByMiss(reason)};
}
