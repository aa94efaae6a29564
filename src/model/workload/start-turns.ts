/** Proxmox VE starts `max_workers` guests at a time on a node, and the others wait their turn. */
import {groupBy} from '../../core/group-by.ts';
import {servedGuestsMax, slowestWaitMs, turnsMs, type Workers} from '../cluster/ha/workers.ts';
import type {Network} from '../network/network.types.ts';
import {hasHaManager, haManagerOf, movedGuests} from '../network/queries/moved-guests.ts';
import {timeMs} from '../network/times.ts';
import type {Guest} from '../network/workload.types.ts';
import {resourceId} from './guest-ids.ts';

/** Each release counts with its last packages. pve-ha-manager has nine passes since 3.3-2 in Proxmox VE 7, and is fair since 5.2.6 in Proxmox VE 9. */
export function workersOf(network: Network): Workers | null {
	const {cluster, traffic} = network;
	if (cluster === null || haManagerOf(network) !== 'pve-ha-manager') {
		return null;
	}
	const release = hasHaManager(cluster.preset)
		? Number(cluster.preset.split('-').at(-1))
		: Infinity;
	return {
		count: traffic.migrationsAtOnce,
		passes: release < 7 ? 5 : 9,
		isFair: release >= 9,
		stopped: traffic.stoppedHaGuests,
	};
}

/** How long the last of so many guests waits for its start on one node. Any of them may be the last, for all that a design says. */
export function startWaitMs(network: Network, starting: number): number {
	const workers = workersOf(network);
	return workers ? turnsMs(workers, {starting, startMs: timeMs(network, 'guest-start')}) : 0;
}

/** The same with the slowest timing, in which the checks of the node's running HA guests come first. */
export function slowestStartWaitMs(
	network: Network,
	counts: {readonly running: number; readonly starting: number},
): number {
	const workers = workersOf(network);
	return workers ? slowestWaitMs(workers, {...counts, startMs: timeMs(network, 'guest-start')}) : 0;
}

/** The most HA guests that a node can have, if it is to start every one of them. */
export function haGuestsPerNodeMax(network: Network): number {
	const workers = workersOf(network);
	return workers ? servedGuestsMax(workers) : Infinity;
}

/** Of all HA guests on one node, returns those that get no worker. They stay as they are, so one that is down never starts. */
export function guestsWithoutWorker(network: Network, onNode: readonly Guest[]): readonly Guest[] {
	const servedMax = haGuestsPerNodeMax(network);
	const idOf = (guest: Guest): string => resourceId(network.workload.services, guest);
	return onNode.length <= servedMax
		? []
		: onNode.toSorted((one, other) => (idOf(one) < idOf(other) ? -1 : 1)).slice(servedMax);
}

/** Whether some node has more HA guests than another can start at once. */
export const startsInTurns = (network: Network): boolean =>
	[...groupBy(movedGuests(network), ({server}) => server).values()].some(
		({length}) => startWaitMs(network, length) > 0,
	);
