/** The writes that a guest lacks when it starts on another node. */
import {hasReplicationPath} from '../../engines/readings/replication-paths.ts';
import {memoize} from '../../core/memoize.ts';
import {SLOWEST_RESET_MS} from '../../model/cluster/ha/times.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {Guest, DrbdResource} from '../../model/network/workload.types.ts';
import {replicaAgeMs} from '../../model/workload/traffic/replica-age.ts';
import {type FailureAftermath, fencedRecoveryMs} from './fenced.ts';
import {toNextStepMs} from './lost-data-steps.ts';
import {toDataLost} from '../disruptions.ts';
import type {DataLost} from '../outcome.types.ts';

/** The bound for any timing of a failure, so no run of it loses more. */
export function forecastDataLost(
	network: Network,
	guest: Guest,
	{surviving, withoutCorosync = []}: FailureAftermath,
): DataLost {
	const {server, storage, replication} = guest;
	// A node that is only cut off takes writes until it is reset, and passes none of them on.
	const runsOnMs =
		surviving.powered.has(server) || withoutCorosync.includes(server)
			? Math.max(SLOWEST_RESET_MS, fencedRecoveryMs(network, server) ?? 0)
			: 0;
	if (replication !== null) {
		return inSteps(oldestReplicaMs(network)(guest) + runsOnMs);
	}
	const resource = network.workload.drbd.find(({store, copies}) => store === storage && copies > 1);
	if (resource === undefined) {
		return {};
	}
	return inSteps(drbdBufferMs(resource) + (surviving.divergedStores.has(storage) ? runsOnMs : 0));
}

/** HA may start the guest from any of its replicas, and one without a path was never up to date. */
const oldestReplicaMs = memoize((network: Network) =>
	memoize((guest: Guest): number => {
		const targets = guest.replication?.devices ?? [];
		return targets.every(to => hasReplicationPath(network, {guest, from: guest.server, to}))
			? replicaAgeMs(network, guest)
			: Infinity;
	}),
);

const inSteps = (lostMs: number): DataLost => toDataLost(toNextStepMs(lostMs));

/** Protocol A confirms a write that is still in the send buffer. That is no older than the time in which DRBD drops a silent peer. */
export const drbdBufferMs = (resource: DrbdResource): number =>
	resource.isAsynchronous ? resource.pingIntervalMs + resource.pingTimeoutMs : 0;
