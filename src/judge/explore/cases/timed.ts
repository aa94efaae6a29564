/** Finds the cases that the forecast cannot answer, because their outcome depends on timers or on earlier events. */
import type {Cluster} from '../../../model/network/cluster.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import type {Failure} from '../../../outcome/catalogue/failure.types.ts';
import type {ClusterOutcome} from '../../../outcome/forecast/model/cluster-outcome.ts';
import {hasKind} from '../../../core/of-kind.ts';

/**
 * Whether a case has to be simulated, because votes and cables alone do not decide it. A cable that passes frames one way makes nodes
 * disagree, and the QDevice's vote and tunnels come and go by timers.
 */
export function isTimed(
	network: Network,
	failing: readonly Pick<Failure, 'kind'>[],
	forecast: ClusterOutcome,
): boolean {
	const {cluster, overlays} = network;
	if (hasKind(failing, 'multicast')) {
		// A running cluster may outlast its multicast for minutes. The forecast gives the state after that.
		return false;
	}
	return (
		forecast === 'unsettled' ||
		hasKind(failing, 'one-way') ||
		overlays.length > 0 ||
		(cluster !== null && (cluster.qdevice !== null || hasMemory(cluster))) ||
		sharedStores(network).some(({whyOrderMatters}) => whyOrderMatters !== undefined)
	);
}

/** Whether the quorum rules remember what happened before. */
function hasMemory({quorum}: Cluster): boolean {
	const {twoNode, autoTieBreaker, lastManStanding, waitForAll} = quorum;
	return twoNode || autoTieBreaker || lastManStanding || waitForAll === true;
}
