/** What becomes of a replicated guest's copies when a node is removed. */
import {difference, isSubset} from 'es-toolkit/array';
import {intersects} from '../../../core/lists.ts';
import {guestNamed} from '../../../model/network/queries/moved-guests.ts';
import {proxmoxVersion, replicaHoldersOf} from '../../procedures/servers.ts';
import type {ChangeScope} from './scope.ts';

/** Compares the replicas that a guest keeps with those of the new design. Returns `null` if no removed node held its disk. */
export function replicasAfterRemoval({old, next, removed}: ChangeScope, name: string) {
	const [before, guest] = [old, next].map(network => guestNamed(network, name));
	const holders = replicaHoldersOf(before);
	if (guest === undefined || !intersects(holders, removed)) {
		return null;
	}
	const kept = holders.filter(node => !removed.includes(node) && node !== guest.server);
	const wanted = guest.replication?.devices ?? [];
	return {
		guest,
		missing: difference(wanted, kept),
		isOtherwiseSame:
			isSubset(wanted, kept) &&
			(guest.replication === null || guest.replication.everyMs === before?.replication?.everyMs),
	};
}

/** Whether the steps around a removed node leave a guest with the replication of the new design. */
export const isReplicationPlanned = (scope: ChangeScope, name: string): boolean =>
	proxmoxVersion(scope.old) > 0 && replicasAfterRemoval(scope, name)?.isOtherwiseSame === true;
