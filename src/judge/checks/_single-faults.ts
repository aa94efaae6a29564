/** Selects the faults that a cluster should recover from by itself. */
import type {Network} from '../../model/network/network.types.ts';
import {singleFailures} from '../../outcome/catalogue/single-failures.ts';
import type {ObservedFault} from '../../outcome/history/single-fault.ts';

/** Keeps the faults that take out one failure domain, or have just one effect, such as a killed daemon. A cut of several cables, or load, is left out. */
export function singleFaults(
	network: Network,
	observations: readonly ObservedFault[],
): readonly ObservedFault[] {
	const ids = new Set(singleFailures(network).map(({id}) => id));
	return observations.filter(({domain, failures, fault}) =>
		domain === null
			? fault.effects.length === 1 && fault.effects[0]?.kind !== 'load'
			: failures.some(id => ids.has(id)),
	);
}
