/** Finds what sanlock guards: the disk with its leases, the servers that take them, and the guests that run under one. */
import type {DeviceId} from '../../../core/ids.ts';
import type {GlusterVolume, Guest, SharedDisk, StorageName, Workload} from '../workload.types.ts';

/** The leases lie on a shared disk, or in a file on a Gluster volume. */
export type LeasePlace =
	| {readonly disk: SharedDisk; readonly volume: null}
	| {readonly disk: null; readonly volume: GlusterVolume};

export type LeasedDisk = LeasePlace & {
	readonly store: StorageName;
	readonly hosts: readonly {readonly device: DeviceId; readonly hostId: number}[];
	readonly ioTimeoutMs: number;
	readonly watchdog: boolean;
	readonly guests: readonly LeasedGuest[];
};

export type LeasedGuest = {
	readonly name: string;
	/** The node on which the guest runs while nothing has failed. */
	readonly home: DeviceId;
	/** Servers that may take its lease. */
	readonly hosts: readonly DeviceId[];
};

/** Returns `null` if there are no leases, or if they lie where no engine runs them. */
export function leasedDisk(workload: Workload): LeasedDisk | null {
	const {sanlock, services} = workload;
	const place = placeOfLeases(workload);
	if (sanlock === null || place === null) {
		return null;
	}
	const {hosts, ioTimeoutMs, watchdog, storage} = sanlock;
	const leaseHosts = hosts.map(({device}) => device);
	// A disk holds the leases of its own guests. On Gluster they usually have a small volume of their own, for the guests of all volumes.
	const guarded = place.volume === null ? [storage] : workload.gluster.map(storeOf);
	return {
		...place,
		store: storage,
		hosts,
		ioTimeoutMs,
		watchdog,
		guests: services
			.filter(guest => guarded.includes(guest.storage))
			.map(guest => ({
				name: guest.name,
				home: guest.server,
				hosts: hostsOf(guest, leaseHosts),
			}))
			.filter(guest => guest.hosts.length > 0),
	};
}

/**
 * How long both engines leave a lease file in split brain. No administrator is faster than the eight operations after which every host
 * has stopped its guests. An earlier repair would also let a guest that runs twice go on doing so, because sanlock renews only the hosts' leases.
 */
export const splitBrainRepairMs = ({ioTimeoutMs}: LeasedDisk): number => 10 * ioTimeoutMs;

const storeOf = ({name}: GlusterVolume): StorageName => `gluster:${name}`;

function placeOfLeases({sanlock, sharedDisks, gluster}: Workload): LeasePlace | null {
	const disk = sharedDisks.find(
		({store, protection}) => sanlock?.storage === store && protection !== 'files',
	);
	if (disk !== undefined) {
		return {disk, volume: null};
	}
	const volume = gluster.find(candidate => sanlock?.storage === storeOf(candidate));
	const isMountedByAll = sanlock?.hosts.every(
		host => volume?.clients.some(({device}) => device === host.device) === true,
	);
	return volume !== undefined && isMountedByAll === true ? {disk: null, volume} : null;
}

function hostsOf(
	{highlyAvailable, group, server}: Guest,
	leaseHosts: readonly DeviceId[],
): readonly DeviceId[] {
	return leaseHosts.filter(device =>
		highlyAvailable ? group.includes(device) : device === server,
	);
}
