/** The design's HA guests as the manager sees them, with the rules that it infers. Forecast and simulator both start from here. */
import {uniq} from 'es-toolkit/array';
import type {HaService} from '../cluster/ha/ha.types.ts';
import type {DeviceId} from '../../core/ids.ts';
import {memoize} from '../../core/memoize.ts';
import type {Network} from '../network/network.types.ts';
import {withoutWayToCeph} from '../network/queries/ceph-clients.ts';
import {haManagerOf, movedGuests, reachableHosts} from '../network/queries/moved-guests.ts';
import type {Guest} from '../network/workload.types.ts';
import {freeMemoryBytes, serverMemory} from './capacity.ts';
import {cpuFit} from './cpus.ts';
import {resourceId} from './guest-ids.ts';
import {findStore} from './storage/index.ts';

export type HaGuest = HaService<DeviceId> & {readonly guest: Guest};

/**
 * Returns the HA guests in the order of recovery, each with its nodes in the order that breaks ties. Proxmox VE goes by
 * the ids of guests and the names of nodes, both as text. Pacemaker's order is not modelled: the largest guest is taken
 * first, and of equal nodes the one that is least able to run it. `other-orders.ts` tries the orders that are not assumed.
 */
export const haGuests = memoize((network: Network): readonly HaGuest[] => {
	const sets = togetherSets(network);
	const namesWith = (name: string): readonly string[] =>
		sets.get(name)?.map(guest => guest.name) ?? [];
	const triesLowerTiers = haManagerOf(network) === 'pacemaker';
	const {services} = network.workload;
	const leastFree = (a: DeviceId, b: DeviceId): number =>
		triesLowerTiers ? compare(freeMemoryBytes(network, a), freeMemoryBytes(network, b)) : 0;
	const inOrder = network.devices
		.map(({id}) => id)
		.sort((a, b) => leastFree(a, b) || compare(a, b));
	// A guest that lands beside no replica is stuck, and one more guest anywhere can turn a tie. So no tie counts in its favour.
	const isUnlucky = (guest: Guest, node: DeviceId): boolean =>
		triesLowerTiers
			? startObstacle(network, guest, node) !== null
			: guest.storage === 'local' && lacksDisk(network, guest, node);
	return movedGuests(network)
		.map((guest): HaGuest => {
			const {name, server: home} = guest;
			const set = sets.get(name) ?? [guest];
			const tiers = sharedTiers(guest, set).map(tier => {
				const allowed = new Set(tier);
				const nodes = inOrder.filter(node => allowed.has(node));
				const unfit = nodes.filter(node => isUnlucky(guest, node));
				return uniq([...unfit, ...nodes]);
			});
			// Proxmox VE's flag is on by default. It stays off for a guest outside its rule, which it would move away at once.
			// `triesLowerTiers` holds only for Pacemaker.
			const keepsDefault =
				!triesLowerTiers &&
				!guest.isFailbackOff &&
				(tiers.length === 1 || tiers[0]?.includes(home) === true);
			return {
				guest,
				name,
				home,
				failback: guest.failback || keepsDefault,
				tiers,
				triesLowerTiers,
				maxRestart: guest.maxRestart ?? undefined,
				maxRelocate: guest.maxRelocate ?? undefined,
				togetherWith: namesWith(name).filter(other => other !== name),
				// This follows create_implicit_negative_resource_affinity_rules in Rules/ResourceAffinity.pm.
				apartFrom: uniq([
					...set.flatMap(({apartFrom}) => apartFrom),
					...guest.apartFrom.flatMap(namesWith),
				]).filter(other => sets.get(other) !== set),
			};
		})
		.sort(({guest: a}, {guest: b}) =>
			triesLowerTiers
				? largestFirst(a, b)
				: compare(resourceId(services, a), resourceId(services, b)),
		);
});

/** Sorts guests by memory. Among equals, the one with more allowed nodes comes first, because it may take another's only node. */
export function largestFirst(a: Guest, b: Guest): number {
	return (
		b.memoryBytes - a.memoryBytes ||
		b.group.length - a.group.length ||
		b.togetherWith.length - a.togetherWith.length ||
		a.apartFrom.length - b.apartFrom.length ||
		compare(a.name, b.name)
	);
}

/**
 * Maps each HA guest to all guests that stay on one node with it, including itself
 * (merge_connected_positive_resource_affinity_rules).
 */
export function togetherSets(network: Network): ReadonlyMap<string, readonly Guest[]> {
	const guests = new Map(movedGuests(network).map(guest => [guest.name, guest]));
	const sets = new Map<string, readonly Guest[]>();
	for (const first of guests.values()) {
		if (!sets.has(first.name)) {
			const found = new Set([first]);
			for (const {togetherWith} of found) {
				togetherWith.forEach(name => found.add(guests.get(name) ?? first));
			}
			const set = [...found];
			set.forEach(({name}) => sets.set(name, set));
		}
	}
	return sets;
}

/** Returns a guest's node tiers. One guest's node rule applies to all that stay together with it (Rules.pm). */
function sharedTiers(guest: Guest, set: readonly Guest[]): Guest['tiers'] {
	if (set.length === 1) {
		return guest.tiers;
	}
	const ranked = set.find(({tiers}) => tiers.length > 1) ?? guest;
	const shared = ranked.tiers
		.map(tier => tier.filter(node => set.every(({group}) => group.includes(node))))
		.filter(tier => tier.length > 0);
	return shared.length > 0 ? shared : guest.tiers;
}

/** The guests outside HA that count as load. They do only since pve-ha-manager 5.1.2, in Proxmox VE 9. */
export const unmanagedGuests = ({cluster, workload}: Network): readonly Guest[] =>
	cluster?.preset === 'proxmox-ve-9'
		? workload.services.filter(guest => !guest.highlyAvailable)
		: [];

/** Counts those guests on each node. */
export const unmanagedLoad = memoize((network: Network): ReadonlyMap<string, number> => {
	const counts = new Map<string, number>();
	for (const {server} of unmanagedGuests(network)) {
		counts.set(server, (counts.get(server) ?? 0) + 1);
	}
	return counts;
});

/**
 * Returns why a start on that node fails even when nothing is broken. The kernel refuses a virtual machine that is
 * larger than the whole host; a smaller one starts however little memory is free.
 */
export function startObstacle(
	network: Network,
	guest: Guest,
	node: DeviceId,
): 'disk' | 'memory' | 'CPUs' | null {
	if (node === guest.server) {
		return null;
	}
	if (lacksDisk(network, guest, node)) {
		return 'disk';
	}
	if (cpuFit(network, guest, node) === 'too-wide') {
		return 'CPUs';
	}
	const totalBytes = serverMemory(network).get(node)?.totalBytes ?? Infinity;
	return guest.kind === 'vm' && guest.memoryBytes > totalBytes ? 'memory' : null;
}

/** Whether a migration copies the guest's disk (pve-ha-manager, Resources/PVEVM.pm, `with-local-disks`). A failover cannot. */
export const takesDiskAlong = ({storage, replication}: Guest): boolean =>
	storage === 'local' && replication === null;

/** What a node lacks to take a guest that migrates to it. Pacemaker copies no disk. */
export const migrationObstacle = (network: Network, guest: Guest, node: DeviceId) =>
	startObstacle(
		network,
		takesDiskAlong(guest) && haManagerOf(network) !== 'pacemaker'
			? {...guest, storage: 'none'}
			: guest,
		node,
	);

function lacksDisk(network: Network, guest: Guest, node: DeviceId): boolean {
	if (guest.storage === 'ceph') {
		return withoutWayToCeph(network).has(node);
	}
	const hosts =
		guest.storage === 'local' ? reachableHosts(guest) : findStore(network, guest.storage)?.clients;
	return hosts?.includes(node) === false;
}

const compare = <Value>(a: Value, b: Value): number => (a < b ? -1 : Number(a > b));
