/** What each storage of storage.cfg is in a design: local, the cluster's Ceph or Gluster, or a store on a server elsewhere. */
import {uniq} from 'es-toolkit/array';
import {listed} from '../../../core/text.ts';
import type {MachineFacts, Origin, Sourced, StorageEntry} from '../facts.types.ts';
import {noteMinor, type Notes, type Scope} from '../../../model/draft/import-notes.ts';
import {findNamed, hasNamed} from '../named.ts';
import {ask} from '../notes.ts';
import {hasUnknownDisk, newestCib, UNKNOWN_DISK} from '../pacemaker.ts';
import {plainName, resolved} from './names.ts';

export type ImportedStore = {
	readonly kind: 'iscsi' | 'nfs' | 'smb';
	readonly name: string;
	/** The addresses of the store's server, one for each path. */
	readonly hosts: readonly string[];
	readonly isStandIn: boolean;
	/** Set if the files show iSCSI sessions that no storage of Proxmox VE looks after. */
	readonly logsInOnlyAtBoot: boolean;
	/** `null`: all. */
	readonly clients: readonly string[] | null;
	readonly from: Origin;
};

export type Stores = {
	readonly remote: readonly ImportedStore[];
	/** The value of a guest's `storage` in the design, by the name in storage.cfg. */
	readonly places: ReadonlyMap<string, string>;
};

export function importStores(facts: MachineFacts, notes: Notes, kept: readonly string[]): Stores {
	const remote: ImportedStore[] = [];
	const places = new Map<string, string>();
	const used = new Set(facts.guests.flatMap(({storages}) => storages));
	for (const storage of facts.storages) {
		const {name, holdsGuests} = storage;
		if (places.has(name) || !(holdsGuests || used.has(name))) continue;
		const place = placeInCluster(storage, facts);
		if (
			place === null &&
			!used.has(name) &&
			knowsAllDisks(facts) &&
			!kept.includes(plainName(name))
		) {
			noteMinor(
				notes,
				`No guest in these files has a disk on the storage ${name}, so the design leaves it out.`,
				storage.from,
			);
		} else if (place === null) {
			const store = storeOf(storage, facts, notes);
			remote.push(store);
			places.set(name, `${store.kind}:${store.name}`);
		} else {
			places.set(name, place);
		}
	}
	return {remote: [...remote, ...diskOfPacemaker(facts, notes)], places};
}

/** What a made-up storage server and its cables may cause. */
const scopeOfServer = (isStandIn: boolean): Scope => ({
	failures: ['server:storage*', 'cable:*', 'switch:*', 'shared-risk:*', 'uplink:*', 'provider:*'],
	// No file says that a stand-in is on any network.
	checks: ['services-outlive-their-storage', ...(isStandIn ? OF_STORAGE_TRAFFIC : [])],
});

const OF_STORAGE_TRAFFIC = ['ring-and-storage', 'storage-latency', 'storage-rate'] as const;

/** Pacemaker's configuration does not say where the disks of its resources are, so one shared disk stands for them. */
function diskOfPacemaker(facts: MachineFacts, notes: Notes): readonly ImportedStore[] {
	const cib = newestCib(facts);
	const users = cib?.resources.filter(resource => hasUnknownDisk(resource, cib, facts)) ?? [];
	if (cib === undefined || users.length === 0) return [];
	const hosts = uniq(facts.portals.map(({host}) => resolved(facts, host))).slice(0, 8);
	const isStandIn = hosts.length === 0;
	ask(
		notes,
		`Where is the data of ${listed(users.map(({ids: [id]}) => plainName(id)))}? ` +
			`A shared disk on ${isStandIn ? 'one server that all nodes reach stands for it' : 'the iSCSI portals in these files is assumed'}. ` +
			`Add DRBD’s files, or describe the storage.`,
		{weight: 89, path: ['stack', 'iscsi', UNKNOWN_DISK], ...scopeOfServer(isStandIn)},
	);
	return [
		{
			kind: 'iscsi',
			name: UNKNOWN_DISK,
			hosts: isStandIn ? [`server of ${UNKNOWN_DISK}`] : hosts,
			isStandIn,
			logsInOnlyAtBoot: false,
			clients: null,
			from: cib.from,
		},
	];
}

/** Whether guests' configurations were read, that of every HA guest among them. `slice(3)` takes the VMID from `vm:100`. */
function knowsAllDisks({guests, haServices, haResources}: MachineFacts): boolean {
	const known = new Set(guests.map(({id}) => id));
	return known.size > 0 && [...haServices, ...haResources].every(({id}) => known.has(id.slice(3)));
}

/** Returns a storage's name in the design if it is local or served by the cluster itself, and `null` if another server has it. */
function placeInCluster(
	{type, name, isShared, servers, volume}: StorageEntry,
	{monitors, gluster, drbd}: MachineFacts,
): string | null {
	if (!isShared) return 'local';
	if (hasNamed(gluster, volume)) return `gluster:${volume ?? ''}`;
	if (/^(drbd|lvm)$/.test(type) && hasNamed(drbd, name)) return `drbd:${plainName(name)}`;
	const isOwnCeph =
		servers.length === 0 ||
		monitors.some(monitor => servers.includes(monitor.address ?? monitor.name ?? ''));
	return /^(rbd|cephfs)$/.test(type) && isOwnCeph ? 'ceph' : null;
}

const KINDS = new Map<string, ImportedStore['kind']>([
	['nfs', 'nfs'],
	['cifs', 'smb'],
	['dir', 'nfs'],
]);

function storeOf(storage: Sourced<StorageEntry>, facts: MachineFacts, notes: Notes): ImportedStore {
	const {type, base, from} = storage;
	const [name, kind] = [plainName(storage.name) || 'shared', KINDS.get(type) ?? 'iscsi'];
	const hosts = uniq(hostsOf(storage, facts).map(host => resolved(facts, host)));
	const path = ['stack', kind, name];
	const isStandIn = hosts.length === 0;
	if (isStandIn || !/^(nfs|cifs|iscsi|iscsidirect|zfs|lvm)$/.test(type)) {
		ask(
			notes,
			`What serves the shared storage ${name} (\`${type}\`)? The files do not show how it is built; one server that all nodes reach stands for it.`,
			{weight: 87, path, ...scopeOfServer(isStandIn)},
		);
	} else if (type === 'lvm' && base === null) {
		ask(
			notes,
			`Is the shared volume group ${name} on the iSCSI portals in these files? That is assumed.`,
			{weight: 78, path},
		);
	}
	return {
		kind,
		name,
		hosts: isStandIn ? [`server of ${name}`] : hosts.slice(0, 8),
		isStandIn,
		logsInOnlyAtBoot: type === 'lvm' && !isStandIn && !hasIscsiStorage(storage, facts),
		clients: storage.nodes,
		from,
	};
}

/** Whether a volume group is on a target that storage.cfg has. Without a `base`, it may be on any target with a session. */
function hasIscsiStorage({base}: StorageEntry, {storages, portals}: MachineFacts): boolean {
	const entries = storages.filter(({type}) => type === 'iscsi');
	return base === null
		? portals.every(portal => entries.some(({target}) => target === portal.target))
		: hasNamed(entries, base);
}

/** Returns a store's addresses. For iSCSI these are all portals of the target, because Proxmox VE logs in to all that it discovers. */
function hostsOf(
	{type, servers, base, target}: StorageEntry,
	{storages, portals}: MachineFacts,
): readonly string[] {
	if (type !== 'lvm' && type !== 'iscsi') return servers.slice(0, 1);
	// A volume group on NVMe/TCP is not behind the iSCSI portals.
	if (storages.some(storage => storage.name === base && storage.type === 'nvmeof')) return [];
	const entries = storages.filter(entry => entry.type === 'iscsi');
	const wanted = target ?? findNamed(entries, base)?.target ?? null;
	return [
		...entries.flatMap(entry => entry.servers.map(host => ({host, target: entry.target}))),
		...portals,
	]
		.filter(portal => wanted === null || portal.target === wanted)
		.map(({host}) => host);
}
