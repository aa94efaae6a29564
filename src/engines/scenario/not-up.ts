/** Says what a run lacked before its first fault: the cluster itself, or its storage, addresses or leases. */
import {capital, listed} from '../../core/text.ts';
import {formatDurationMs} from '../../core/units.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {followBeliefs, isClusterHealthy} from '../interface/beliefs.ts';
import {partsNotUp} from '../interface/parts-not-up.ts';
import type {ScenarioLab} from './lab.ts';

/** The reason of a run that ends before its first fault. */
export function notUpReason(lab: ScenarioLab, limitMs: number): string {
	const parts = partsBesideCluster(lab);
	const what = parts === null ? 'The cluster did not form' : `${capital(parts)} did not come up`;
	return `${what} before the first fault, within ${formatDurationMs(limitMs)}.`;
}

/** The reason of the runs that are skipped after several such ends. */
export function skippedReason(lab: ScenarioLab): string {
	const parts = partsBesideCluster(lab);
	return parts === null ? 'The cluster never formed.' : `${capital(parts)} never came up.`;
}

/** Returns `null` if corosync's cluster is incomplete itself, or if nothing else is. */
function partsBesideCluster({engine, network, unwatched}: ScenarioLab): string | null {
	const history = engine.history();
	const hasFormed =
		network.cluster === null || isClusterHealthy(followBeliefs(memberIds(network)).read(history));
	const parts = hasFormed ? partsNotUp(network, history, unwatched) : [];
	return parts.length === 0 ? null : listed(parts);
}
