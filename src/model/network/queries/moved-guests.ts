/** Finds the guests that a cluster restarts elsewhere when their node is lost. */
import {uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Network} from '../network.types.ts';
import type {Guest} from '../workload.types.ts';
import {leasedDisk} from './leases.ts';

/** Empty without a cluster: then nobody moves them. */
export function movedGuests({
	cluster,
	workload,
}: Pick<Network, 'cluster' | 'workload'>): readonly Guest[] {
	return cluster === null ? [] : highlyAvailable(workload.services);
}

/**
 * Whether the cluster's manager has anything to do. Proxmox VE's is idle without HA guests, and arms no watchdog. Pacemaker fences and
 * sbd resets whatever runs on a node (sbd-pacemaker.c, compute_status).
 */
export const hasActiveManager = (network: Pick<Network, 'cluster' | 'workload'>): boolean =>
	movedGuests(network).length > 0 || (network.cluster?.fencing?.agent ?? null) !== null;

/** The guests that restart elsewhere by themselves. Without a cluster, any host that gets a guest's sanlock lease starts it. */
export const restartedGuests = memoize((network: Network): readonly Guest[] => {
	if (network.cluster !== null) {
		return movedGuests(network);
	}
	const leased = leasedDisk(network.workload)?.guests.filter(({hosts}) => hosts.length > 1) ?? [];
	return leased.flatMap(({name}) => guestNamed(network, name) ?? []);
});

const highlyAvailable = memoize((guests: readonly Guest[]) =>
	guests.filter(guest => guest.highlyAvailable),
);

export function guestNamed({workload}: Pick<Network, 'workload'>, name: string): Guest | undefined {
	return byName(workload.services).get(name);
}

const byName = memoize(
	(guests: readonly Guest[]) => new Map(guests.map(guest => [guest.name, guest])),
);

/**
 * Any node may be the HA manager's master, and its guests wait longest when it fails. So that this case is always tried, a
 * simulated cluster starts with the first member that has HA guests.
 */
export const firstMaster = memoize((network: Network): DeviceId | null => {
	const homes = new Set(movedGuests(network).map(({server}) => server));
	return network.cluster?.members.find(({device}) => homes.has(device))?.device ?? null;
});

/** Whether the stack brings an HA manager along: Proxmox VE's cannot be had without its watchdog (watchdog-mux.c). */
export function hasHaManager(preset: string): boolean {
	return preset.startsWith('proxmox-ve-');
}

/** The daemon that moves the cluster's guests. Where the design does not say how Pacemaker fences, Proxmox VE's stands for it. */
export function haManagerOf({cluster}: Pick<Network, 'cluster'>): 'pacemaker' | 'pve-ha-manager' {
	return (cluster?.fencing ?? null) === null ? 'pve-ha-manager' : 'pacemaker';
}

/** What resets a node for the sake of its guests, in a word. */
export const resetterOf = (network: Pick<Network, 'cluster'>): 'fencing' | 'watchdog' =>
	haManagerOf(network) === 'pacemaker' ? 'fencing' : 'watchdog';

/** The nodes whose watchdog an HA guest of Proxmox VE has armed. */
export const armedNodes = memoize((network: Network): readonly DeviceId[] =>
	network.cluster?.haFencing === true ? uniq(movedGuests(network).map(({server}) => server)) : [],
);

/** Returns the nodes on which a guest runs without anybody moving it: its own, and those where HA may start it. */
export const possibleHosts = (guest: Guest): Guest['group'] =>
	guest.highlyAvailable ? reachableHosts(guest) : [guest.server];

/** Whether a guest's disk lies on a store, which its node has to reach. */
export const isOnStore = ({storage}: Pick<Guest, 'storage'>): boolean =>
	storage !== 'local' && storage !== 'none';

/** Returns the nodes that may run a guest and that can reach its disk. */
export function reachableHosts({server, group, storage, replication}: Guest): Guest['group'] {
	return storage === 'local'
		? [server, ...(replication?.devices.filter(device => group.includes(device)) ?? [])]
		: group;
}

/** Whether Proxmox VE's watchdogs would reset a node that loses quorum. */
export const hasWatchdogs = (network: Network): boolean =>
	network.cluster?.haFencing === true &&
	haManagerOf(network) === 'pve-ha-manager' &&
	movedGuests(network).length > 0;

/** The nodes on which a guest may come to run by itself. */
export const nodesOf = ({highlyAvailable, group, server}: Guest) =>
	highlyAvailable ? [server, ...group] : [server];
