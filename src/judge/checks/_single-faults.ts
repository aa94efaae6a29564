/** Faults that a cluster should get over by itself. */
import type {Network} from '../../model/network/network.types.ts';
import {type ObservedFault, singleFailures} from '../impact/judging.ts';

/** What takes away exactly one failure domain, or only one daemon. A cut made of several cables is no single failure, and traffic is none. */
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
