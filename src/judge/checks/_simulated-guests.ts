/** The runs that show where HA guests run. Only the simulator has them. */
import {unknown} from './_outcome.ts';
import type {CheckOutcome} from './check.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {type ObservedFault, observationsOf} from '../../outcome/history/single-fault.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {formatCommand} from '../../core/design-commands.ts';
import {recordsGuests} from '../../engines/interface/guest-spans.ts';
import {singleFaults} from './_single-faults.ts';

/**
 * Returns `unknown` for a check that the live lab cannot answer, because Debian has no package of Proxmox VE's HA manager. The
 * outcome is marked, so that a comparison of the engines does not count it as a disagreement.
 */
export function leftToSimulator(
	network: Network,
	reason = 'No scenario showed where guests run.',
): CheckOutcome {
	const remedy = `Run \`${formatCommand('prove', network)} --engine simulator\`: the live lab has no HA manager.`;
	return {...unknown(reason, remedy), awaits: 'simulator'};
}

/** Returns the runs that record where guests run. Those of the live lab do not. */
export function runsWithGuests(runs: readonly ScenarioRun[]): readonly ScenarioRun[] {
	return runs.filter(recordsGuests);
}

/** Returns the single faults that hit a healthy cluster, in the runs that record its guests. */
export function observeSingleFaults(
	network: Network,
	runs: readonly ScenarioRun[],
): readonly ObservedFault[] {
	return singleFaults(network, observationsOf(network, runsWithGuests(runs)));
}
