/** Checks whether an array's pause outlasts the leases on it, or the time for which guests wait for their disks. */
import {formatDurationMs} from '../../core/units.ts';
import {toleratedPauseMs} from '../../model/cluster/sanlock/timing.ts';
import {ASSUMPTIONS} from '../../model/network/assumptions.ts';
import type {Network} from '../../model/network/network.types.ts';
import {arraysServing} from '../../model/network/queries/arrays.ts';
import {leasedDisk} from '../../model/network/queries/leases.ts';
import {guestsOn} from '../../model/workload/storage/kind.ts';
import {timeMs} from '../../model/network/times.ts';
import type {AssumptionThreshold} from './assumed.schema.ts';

export const findTakeoverThreshold = (network: Network): AssumptionThreshold | null =>
	findLeaseThreshold(network) ?? findDiskTimeoutThreshold(network);

function findLeaseThreshold({workload, guesses}: Network): AssumptionThreshold | null {
	const leased = leasedDisk(workload);
	// There is no threshold without leases, or if they lie on a Gluster `volume`, which depends on no array.
	if (leased?.volume !== null || leased.guests.length === 0) {
		return null;
	}
	const array = arraysServing(workload, leased.disk).find(({name}) =>
		guesses.takeover.includes(name),
	);
	const changesAt = toleratedPauseMs(leased.ioTimeoutMs);
	return array === undefined || changesAt >= ASSUMPTIONS.takeover.range[1]
		? null
		: {
				check: 'hung-storage-vs-watchdog',
				isDemanded: false,
				changesAt,
				text: `Guests keep their leases only if the array ${array.name} takes over within ${formatDurationMs(changesAt)}.`,
				question:
					'Ask the vendor and write it as the array’s `takeover`, or raise sanlock’s I/O timeout.',
			};
}

/** Finds the takeover time at which guests' disks time out. Only file servers are known to pause that long. */
function findDiskTimeoutThreshold(network: Network): AssumptionThreshold | null {
	const {workload, guesses} = network;
	const array = workload.sharedDisks
		.filter(({protection, store}) => protection === 'files' && guestsOn(workload, store).length > 0)
		.flatMap(disk => arraysServing(workload, disk))
		.find(({name}) => guesses.takeover.includes(name));
	const changesAt = timeMs(network, 'guest-disk-timeout');
	return array === undefined || changesAt >= ASSUMPTIONS.takeover.range[1]
		? null
		: {
				check: 'services-outlive-their-storage',
				isDemanded: false,
				changesAt,
				text: `Guests keep their disks only if the array ${array.name} takes over within ${formatDurationMs(changesAt)}.`,
				question:
					'Ask the vendor and write it as the array’s `takeover`. If it is longer, raise the guests’ disk timeout (`times.guestDiskTimeout`).',
			};
}
