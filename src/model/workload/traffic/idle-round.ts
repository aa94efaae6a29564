/** The time that replication jobs take besides sending. A node runs them one after the other (pve-manager, API2/Replication.pm, run_jobs). */
import {sum} from 'es-toolkit/math';
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../network/network.types.ts';
import type {timeMs} from '../../network/times.ts';
import {guestsByNode} from './flows.ts';

/** Picks a time from its range, unless the design states it. */
export type PickTime = typeof timeMs;

/** How long one round of a node's jobs takes if nothing has changed. A guest has one job for each node that holds a replica. */
export function idleRoundMs(network: Network, node: DeviceId, pickTimeMs: PickTime): number {
	const jobCounts = (guestsByNode(network).get(node) ?? []).map(
		({replication}) => replication?.devices.filter(to => to !== node).length ?? 0,
	);
	return sum(jobCounts) * pickTimeMs(network, 'replication-job');
}
