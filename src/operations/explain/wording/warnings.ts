/** Describes the warnings that had no effect. They stand beside the answer, and are neither its trouble nor its cause. */
import {groupsOf} from '../../../core/group-by.ts';
import {formatNameList} from '../../../engines/readings/words.ts';
import type {LoggedWarning} from '../explanation.types.ts';
import type {ReconstructedCluster} from '../timeline/onset.ts';
import {isMereWarning, isOfPlannedStop} from '../weighing/no-effect.ts';
import type {Suspicion} from '../weighing/suspicion.types.ts';
import {findCauseRemedies} from './remedies.ts';
import {sortedNodesIn} from '../reading/lines.ts';
import {stepOfSuspicion} from './story-parts.ts';

/** Returns the first warning of each kind, and names the other nodes that logged one. */
export function describeLoggedWarnings(
	suspicions: readonly Suspicion[],
	state: ReconstructedCluster,
): readonly LoggedWarning[] {
	const {log} = state;
	const warnings = suspicions.filter(
		suspicion =>
			suspicion.rule.weight > 0 &&
			!isOfPlannedStop(suspicion, state) &&
			isMereWarning(suspicion, state),
	);
	return groupsOf(warnings, ({cause}) => cause).map(([first, ...later]) => {
		const {cause, fromMs: atMs} = first;
		const others = sortedNodesIn(later).filter(node => node !== first.node);
		const elsewhere =
			others.length === 0 ? '' : ` There is a similar warning for ${formatNameList(others)}.`;
		const [remedy = null] = cause === 'high-load' ? [] : findCauseRemedies({cause, atMs}, log);
		const step = stepOfSuspicion(log, first);
		return {...step, text: step.text + elsewhere, kind: cause, remedy};
	});
}
