/** Finds the storage of a guest's disks, and the nodes that hold a replica. */
import {maxOf} from '../../../core/lists.ts';
import type {ServiceSpec} from '../../../model/design/design.types.ts';
import type {ImportedCluster} from '../cluster/cluster.ts';
import {serverNameOfHost} from '../cluster/names.ts';
import type {MachineFacts, GuestConfig} from '../facts.types.ts';
import {findNamed, namesOf} from '../named.ts';
import {storageScope} from '../storage-scope.ts';
import {isLeftBehind} from './guest-needs.ts';

/** What had to be assumed for a guest. It matters only for those that HA moves. */
export type Doubt =
	| 'unknown-storage'
	| 'several-stores'
	| 'no-replication-file'
	| 'schedule'
	| 'host-device';

type Placed = {
	/** The guest's VMID, such as `100` for `vm:100`. */
	readonly number: string;
	readonly server: string;
	/** The guest's configuration. It is absent if only the HA manager's files name the guest. */
	readonly guest: GuestConfig | undefined;
};

type Found = {
	readonly spec: Pick<ServiceSpec, 'storage' | 'replication'>;
	readonly doubts: readonly Doubt[];
};

/** Finds a guest's storage. `places` is `Stores.places`, limited to the storages that the design has. */
export function findGuestStorage(
	placed: Placed,
	cluster: ImportedCluster,
	places: ReadonlyMap<string, string>,
): Found {
	const {guest} = placed;
	const replicated = replicationOf(placed, cluster);
	if (replicated !== null) return ofAllDisks(replicated, guest, {facts: cluster.facts, places});
	const shared = [...places.values()].find(place => place !== 'local') ?? 'local';
	if (guest === undefined) return {spec: specOf(shared), doubts: []};
	const guestPlaces = new Set(
		guest.storages.map(
			name => places.get(name) ?? (storageScope(name, cluster.facts) === 'local' ? 'local' : null),
		),
	);
	// A guest with one local disk cannot move.
	if (guestPlaces.has('local'))
		return {spec: {}, doubts: mayBeReplicated(guest, cluster.facts) ? ['no-replication-file'] : []};
	const [place] = guestPlaces;
	const doubts: Doubt[] = guestPlaces.has(null)
		? ['unknown-storage']
		: guestPlaces.size > 1
			? ['several-stores']
			: [];
	return {spec: specOf(place ?? shared), doubts};
}

/** Keeps a guest's replication only if it covers every local disk. */
function ofAllDisks(
	replicated: Found,
	guest: GuestConfig | undefined,
	{facts, places}: {readonly facts: MachineFacts; readonly places: ReadonlyMap<string, string>},
): Found {
	if (guest?.volumes.some(volume => isLeftBehind(volume, facts)) === true)
		return {spec: {}, doubts: []};
	const isAlsoShared = guest?.storages.some(name => (places.get(name) ?? 'local') !== 'local');
	return isAlsoShared === true
		? {...replicated, doubts: [...replicated.doubts, 'several-stores']}
		: replicated;
}

const specOf = (storage: string): Found['spec'] => (storage === 'local' ? {} : {storage});

/** Whether a guest is on ZFS and replication.cfg is missing, as it is from the `pvereport` of Proxmox VE 8. */
const mayBeReplicated = (guest: GuestConfig, {formats, storages}: MachineFacts): boolean =>
	!formats.includes('replication.cfg') &&
	guest.storages.some(name => (findNamed(storages, name)?.type ?? name).includes('zfs'));

function replicationOf({number, server}: Placed, {facts, members}: ImportedCluster): Found | null {
	const jobs = facts.replication.filter(({guest, isActive}) => guest === number && isActive);
	// A job reverses its direction when its guest moves to the target.
	const targets = jobs.map(({target, source}) =>
		serverNameOfHost(serverNameOfHost(target) === server ? (source ?? target) : target),
	);
	const to = namesOf(members).filter(name => name !== server && targets.includes(name));
	if (to.length === 0) return null;
	const minutes = maxOf(jobs.map(({everyMinutes}) => everyMinutes ?? 24 * 60));
	return {
		spec: {replication: {to, every: `${minutes}min`}},
		doubts: jobs.some(({everyMinutes}) => everyMinutes === null) ? ['schedule'] : [],
	};
}
