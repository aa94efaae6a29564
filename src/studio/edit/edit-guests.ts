/** Edits a design's guests: how many there are, where they run, and where their disks are. */
import {intersection} from 'es-toolkit/array';
import {counted, listed} from '../../core/text.ts';
import type {DesignSpec, ServiceSpec} from '../../model/design/design.types.ts';
import {DESIGN_LIMITS} from '../../model/design/limits.ts';
import type {StudioEdit} from './edit.types.ts';
import {dropReferences, guestReferences} from '../../model/edit/references.ts';
import {copyOf, drop, entryOf, nextName, writtenNodes, refuseEdit} from '../../model/edit/spec.ts';
import {DISK_KINDS, storeNames} from '../../model/design/storage.ts';
import type {SetAside} from '../../model/edit/set-aside.ts';
import {bringBackReplication, bringBackStorage} from './bring-back.ts';
import {ensureStorage, removeStorage, usersOf} from './storage.ts';

/** Sets the number of guests. New ones copy the last guest and go to the emptiest nodes, and the last ones are removed first. */
export function setGuestCount(spec: DesignSpec, count: number): string {
	if (!Number.isInteger(count) || count < 0 || count > DESIGN_LIMITS.services) {
		refuseEdit(`A design has from 0 to ${DESIGN_LIMITS.services} guests.`);
	}
	const removed = Object.keys(spec.services ?? {}).slice(count);
	removed.forEach(name => removeGuest(spec, name));
	while (Object.keys(spec.services ?? {}).length < count) {
		addGuest(spec);
	}
	return removed.length === 0 ? '' : `Removed ${listed(removed)}.`;
}

function addGuest(spec: DesignSpec): void {
	const guests = (spec.services ??= {});
	const names = Object.keys(guests);
	const last = names.at(-1) ?? '';
	const guest: ServiceSpec = copyOf(
		guests[last] ?? {server: '', storage: storeNames(spec)[0] ?? 'local'},
	);
	['title', 'machine', 'group', 'strict', 'apartFrom', 'togetherWith'].forEach(key =>
		drop(guest, key),
	);
	guest.server =
		emptiest(spec, writtenNodes(spec)) ?? refuseEdit('`servers` has no node to run guests.');
	if (guest.replication !== undefined) {
		replicate(spec, guest);
		keepToReplicas(spec, guest);
	}
	guests[nextName(/\d$/.test(last) ? last : 'guest1', names)] = guest;
}

export function removeGuest(spec: DesignSpec, name: string): string {
	entryOf(spec.services, name);
	dropReferences(guestReferences(spec, name));
	return `Removed ${name}.`;
}

/** Applies an edit to guests, and removes a storage that loses its last guest. */
export function changeGuests(
	spec: DesignSpec,
	{names, to}: StudioEdit & {kind: 'change-guests'},
	setAside: SetAside,
): string {
	const used = storeNames(spec).filter(storage => usersOf(spec, storage).length > 0);
	const isBack = to.storage !== undefined && bringBackStorage(spec, to.storage, setAside);
	const added = to.storage === undefined ? null : ensureStorage(spec, to.storage);
	for (const name of names) {
		const guest = entryOf(spec.services, name);
		if (to.server !== undefined) {
			move(guest, to.server);
		}
		if (to.highlyAvailable !== undefined) {
			guest.highlyAvailable = to.highlyAvailable;
			keepToReplicas(spec, guest);
		}
		if (added !== null) {
			moveDisks(spec, name, {storage: added.name, setAside});
		}
	}
	const {sanlock, fencing} = spec.stack;
	const usedForLocking = [
		sanlock?.storage,
		...DISK_KINDS.map(kind => `${kind}:${fencing?.disk ?? ''}`),
	];
	const unused = used.filter(
		storage => usersOf(spec, storage).length === 0 && !usedForLocking.includes(storage),
	);
	const note = isBack ? `Brought back ${added?.name}, with its earlier settings.` : added?.note;
	return [note, ...unused.map(storage => removeStorage(spec, storage))].join(' ').trim();
}

/** Moves guests and replicas off a server that is about to be removed. Returns notes for the user. */
export function moveGuestsOffServer(spec: DesignSpec, server: string): readonly string[] {
	const others = writtenNodes(spec).filter(name => name !== server);
	let moved = 0;
	for (const [name, guest] of Object.entries(spec.services ?? {})) {
		if (guest.server === server) {
			const preferred = guest.replication?.to ?? groupOf(guest);
			const next = emptiest(spec, intersection(others, preferred)) ?? emptiest(spec, others);
			move(guest, next ?? refuseEdit(`\`${server}\` is the only node for the guest \`${name}\`.`));
			moved += 1;
		}
		if (replicasOf(guest).join() === server) {
			replaceReplica(
				guest,
				others.find(node => node !== guest.server),
			);
		}
	}
	return moved === 0 ? [] : [`${counted(moved, 'guest')} moved to other nodes.`];
}

function replaceReplica(guest: ServiceSpec, node: string | undefined): void {
	if (node === undefined) {
		drop(guest, 'replication');
	} else {
		guest.replication = {...guest.replication, to: [node]};
		addToGroup(guest, node);
	}
}

function emptiest({services = {}}: DesignSpec, nodes: readonly string[]): string | undefined {
	const guests = Object.values(services);
	const loads = nodes.map(node => guests.filter(({server}) => server === node).length);
	return nodes[loads.indexOf(Math.min(...loads))];
}

const replicasOf = ({replication, server}: ServiceSpec): readonly string[] =>
	replication?.to.filter(node => node !== server) ?? [];

const groupOf = ({group = []}: ServiceSpec): readonly string[] =>
	Array.isArray(group) ? group : Object.keys(group);

/** Moves a guest. If the new node held its replica, the old node takes the replica instead. */
function move(guest: ServiceSpec, server: string): void {
	if (guest.replication !== undefined) {
		guest.replication.to = replicasOf(guest).map(to => (to === server ? guest.server : to));
	}
	guest.server = server;
	addToGroup(guest, server);
}

function addToGroup(guest: ServiceSpec, server: string): void {
	const {group} = guest;
	if (group !== undefined && !groupOf(guest).includes(server)) {
		guest.group = Array.isArray(group)
			? [...group, server]
			: {...group, [server]: Math.max(...Object.values(group))};
	}
}

/** `zfs` is no storage of the design. It stands for local disks with `replication`. */
function moveDisks(
	spec: DesignSpec,
	name: string,
	{storage, setAside}: {readonly storage: string; readonly setAside: SetAside},
): void {
	const guest = entryOf(spec.services, name);
	if (storage === 'zfs' && guest.replication !== undefined) {
		return;
	}
	// A group of just the guest's node and its replicas is the one from `keepToReplicas`, and goes with the replication.
	if (
		guest.replication !== undefined &&
		groupOf(guest).join() === [guest.server, ...replicasOf(guest)].join()
	) {
		drop(guest, 'group');
	}
	drop(guest, 'replication');
	if (storage === 'zfs' || storage === 'local') {
		drop(guest, 'storage');
	} else {
		guest.storage = storage;
	}
	if (storage === 'zfs') {
		replicate(spec, guest);
		bringBackReplication(spec, name, setAside);
		keepToReplicas(spec, guest);
	}
}

/** Replicates a guest to the next node. */
function replicate(spec: DesignSpec, guest: ServiceSpec): void {
	const nodes = writtenNodes(spec);
	const next = nodes[(nodes.indexOf(guest.server) + 1) % nodes.length];
	if (next === undefined || next === guest.server) {
		refuseEdit(`\`${guest.server}\` is the only node, so nothing can hold a replica.`);
	}
	guest.replication = {to: [next], every: guest.replication?.every ?? '15min'};
}

/** Restricts an HA guest to the nodes that have its disks. Otherwise the HA manager may choose one without a replica. */
function keepToReplicas(spec: DesignSpec, guest: ServiceSpec): void {
	const {replication, highlyAvailable, group, server} = guest;
	if (highlyAvailable === true && replication !== undefined && group === undefined) {
		if (writtenNodes(spec).length > replicasOf(guest).length + 1) {
			guest.group = [server, ...replicasOf(guest)];
		}
	}
}
