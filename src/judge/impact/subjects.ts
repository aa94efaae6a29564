/** What the failures of a design can harm. */
import {memoize} from '../../core/memoize.ts';
import type {Network} from '../../model/network/network.types.ts';
import {accessOf} from '../../model/network/queries/users.ts';
import {lacksPathToDisk} from '../../model/workload/storage-gaps.ts';
import {sharedStores} from '../../model/workload/storage/index.ts';
import {usedGuests} from '../../outcome/forecast/users.ts';
import {ignoresQuorum} from '../../model/network/queries/fencing.ts';
import type {Subjects} from '../../outcome/row.schema.ts';
import {isOnStore} from '../../model/network/queries/moved-guests.ts';

/** A guest without a path to its disk is left out. It never runs, so no failure costs it anything. */
export const listTableSubjects = memoize((network: Network): Subjects => {
	const {services, addresses} = network.workload;
	const used = new Set(usedGuests(network));
	return {
		guests: services
			.filter(guest => !lacksPathToDisk(network, guest, guest.server))
			.map(guest => {
				const {name, server, storage, replication, vmid, highlyAvailable} = guest;
				const sizes = [guest.cpuCores, guest.memoryBytes, guest.diskBytes];
				const localDisks = replication === null ? 'local' : 'replicated';
				return {
					name,
					server,
					disks: isOnStore(guest) ? 'shared' : storage === 'none' ? storage : localDisks,
					isReached: used.has(guest) && accessOf(network, guest, server).basis !== 'unknown',
					...(vmid !== undefined && {vmid}),
					...(sizes.some(size => size > 0) && {shape: [guest.kind, ...sizes].join(' ')}),
					highlyAvailable,
				};
			}),
		storage: sharedStores(network).map(({name}) => name),
		addresses: addresses.map(({name}) => name),
		quorum:
			network.cluster === null ? 'none' : ignoresQuorum(network.cluster) ? 'ignored' : 'needed',
	};
});
