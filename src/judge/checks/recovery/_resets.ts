/** Which nodes’ watchdogs fired in the runs. */
import type {Network} from '../../../model/network/network.types.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {coversMoment, idsOf} from '../../../outcome/disruptions.ts';
import {isSubset, uniq} from 'es-toolkit/array';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {observeSingleFaults} from '../_simulated-guests.ts';
import {readNodesInRun, readResets} from '../../../outcome/history/lasting-harm.ts';

export type WatchdogReset = {
	readonly run: ScenarioRun;
	readonly node: string;
	/** Whether another node was quorate and could take over the guests. */
	readonly othersHadQuorum: boolean;
};

/** Describes each distinct reset, such as `node1 in “Loss of one uplink: uplink1”`. */
export function labelResets(found: readonly WatchdogReset[]): readonly string[] {
	return uniq(found.map(({node, run}) => `${node} in “${run.title}”`));
}

/** Lists every reset of a node by its watchdog, in the runs of single faults. */
export function listWatchdogResets(
	network: Network,
	runs: readonly ScenarioRun[],
): readonly WatchdogReset[] {
	return observeSingleFaults(network, runs).flatMap(({run}) =>
		readResets(network, run).flatMap(({ids, fromMs}) => {
			const lost = idsOf(readNodesInRun(network, run).filter(entry => coversMoment(entry, fromMs)));
			return ids.map(node => ({run, node, othersHadQuorum: !isSubset(lost, memberIds(network))}));
		}),
	);
}
