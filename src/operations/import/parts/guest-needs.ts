/** Finds the nodes on which a guest cannot start. The HA manager checks none of this when it picks a node. */
import {difference, uniq} from 'es-toolkit/array';
import {listed, oneOrMany} from '../../../core/text.ts';
import {groupBy} from '../../../core/group-by.ts';
import type {ServiceSpec} from '../../../model/design/design.types.ts';
import type {ImportedCluster} from '../cluster/cluster.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import {resolved, serverNameOfHost} from '../cluster/names.ts';
import {ownerOf} from '../cluster/ways.ts';
import type {
	MachineFacts,
	GuestConfig,
	GuestNic,
	Interface,
	MappedResource,
	Volume,
} from '../facts.types.ts';
import {findNamed, namesOf} from '../named.ts';
import {recordOf} from '../stated.ts';
import {storageScope} from '../storage-scope.ts';
import {noteSerious, type Notes} from '../../../model/draft/import-notes.ts';

export type Obstacle = {
	readonly guest: GuestConfig;
	readonly node: string;
	/** The reason, as a sentence without its full stop. */
	readonly why: string;
	/**
	 * The effect on the guest. With `blocks`, it does not start on the node. `shown` is the same, but the design's
	 * storage already implies it. With `may-block`, no file decides it. With `isolates`, it starts without its network.
	 */
	readonly effect: 'blocks' | 'shown' | 'may-block' | 'isolates';
};

type Why = Pick<Obstacle, 'why' | 'effect'>;

type Placement = {
	readonly node: ImportedNode;
	readonly guest: GuestConfig;
	readonly service: ServiceSpec;
};

/** Returns what keeps a guest from working on the nodes that its rules allow. */
export function obstaclesOf(
	guest: GuestConfig,
	service: ServiceSpec,
	cluster: ImportedCluster,
): readonly Obstacle[] {
	const home = findNamed(cluster.members, service.server);
	const allowed = allowedNodes(service, cluster);
	return cluster.members
		.filter(node => node !== home && allowed.includes(node.name))
		.flatMap(node =>
			[
				...guest.volumes.flatMap(
					volume => volumeObstacle(volume, {node, guest, service}, cluster) ?? [],
				),
				...guest.mapped.flatMap(resource => mappingObstacle(resource, node, cluster.facts) ?? []),
				...guest.nics.flatMap(nic => nicObstacle(nic, home, node) ?? []),
			].map(why => ({...why, guest, node: node.name})),
		);
}

export function allowedNodes(
	{group, strict}: ServiceSpec,
	{members}: ImportedCluster,
): readonly string[] {
	if (group === undefined || strict === false) return namesOf(members);
	return Array.isArray(group) ? group : Object.keys(group);
}

const isSame = (resource: MappedResource) => (other: MappedResource) =>
	other.kind === resource.kind && other.name === resource.name;

const MAPPED_WORDS = {pci: 'PCI device', usb: 'USB device', directory: 'folder'};

/** A guest does not start on a node that its mapping does not list, or whose devices other guests have taken. */
function mappingObstacle(
	resource: MappedResource,
	node: ImportedNode,
	{mappings, guests}: MachineFacts,
): Why | null {
	const mapping = mappings.find(isSame(resource));
	if (mapping === undefined) return null;
	const {kind, name, nodes, isMediated} = mapping;
	const what = `the mapped ${MAPPED_WORDS[kind]} ${name}`;
	const count = nodes.filter(host => serverNameOfHost(host) === node.name).length;
	if (count === 0) return {effect: 'blocks', why: `${kind}.cfg does not list ${what} there`};
	const users = uniq(guests.filter(({mapped}) => mapped.some(isSame(resource))).map(({id}) => id));
	return kind === 'directory' || isMediated || users.length <= count
		? null
		: {effect: 'may-block', why: `the guests ${listed(users)} compete for ${what}`};
}

/** Whether no file says if the other nodes have what a guest needs of its own. None says how many guests a mediated device takes. */
export const hasUnknownNeeds = (guest: GuestConfig, {mappings}: MachineFacts): boolean =>
	guest.needsItsNode ||
	guest.mapped.some(resource => mappings.find(isSame(resource))?.isMediated !== false);

function volumeObstacle(
	volume: Volume,
	{node, guest, service}: Placement,
	cluster: ImportedCluster,
): Why | null {
	const {facts, stores} = cluster;
	const {key, storage: name, kind} = volume;
	if (name === null)
		return {effect: 'may-block', why: `${key} is a device or folder of its own node`};
	const storage = findNamed(facts.storages, name);
	if (facts.disabledStorages.includes(name))
		return {effect: 'blocks', why: `the storage ${name} is disabled`};
	if (storage?.nodes?.includes(node.name) === false) {
		// A design has one store for each guest, so it implies the limits of no other.
		const isInDesign =
			stores.places.get(name) === service.storage &&
			stores.remote.some(store => `${store.kind}:${store.name}` === service.storage);
		const effect = kind === 'disk' && isInDesign ? 'shown' : 'blocks';
		return {effect, why: `storage.cfg limits ${name} to ${listed(storage.nodes)}`};
	}
	if (isInactive(name, node))
		return {effect: 'blocks', why: `the storage ${name} is inactive there`};
	return storageScope(name, facts) === 'local'
		? localObstacle(volume, guest, facts)
		: shareObstacle(volume, service, cluster);
}

/** A design has one store for each guest, so it does not show that another share goes down with a node. */
function shareObstacle(
	{key, storage}: Volume,
	service: ServiceSpec,
	cluster: ImportedCluster,
): Why | null {
	const isOwnStore =
		service.storage !== undefined && cluster.stores.places.get(storage ?? '') === service.storage;
	const holder = isOwnStore ? undefined : serverInCluster(storage, cluster);
	const isOwnNode = holder === service.server;
	return holder === undefined
		? null
		: {
				effect: isOwnNode ? 'blocks' : 'may-block',
				why: `${key} is on the share ${storage ?? ''}, which ${isOwnNode ? 'its own node' : holder} serves`,
			};
}

/** Names the node or the guest that serves a share by itself. */
function serverInCluster(
	name: string | null,
	{facts, members}: ImportedCluster,
): string | undefined {
	const {type = '', servers: [host] = []} = findNamed(facts.storages, name) ?? {};
	if (host === undefined || /^(rbd|cephfs|glusterfs)$/.test(type)) return undefined;
	const guest = facts.guests.find(
		other =>
			other.addresses.includes(resolved(facts, host)) || other.name === serverNameOfHost(host),
	);
	return ownerOf(members, facts, host)?.name ?? (guest && `guest ${guest.id}`);
}

const isInactive = (storage: string, {facts}: ImportedNode): boolean =>
	facts.inactiveStorages.includes(storage);

function localObstacle(volume: Volume, guest: GuestConfig, facts: MachineFacts): Why | null {
	const {key, storage, kind} = volume;
	if (kind === 'file') {
		const what = /^(hookscript|cicustom)$/.test(key) ? 'a snippet' : 'an ISO image';
		return {effect: 'may-block', why: `${key} is ${what} on the local storage ${storage ?? ''}`};
	}
	const hasJob = facts.replication.some(job => job.guest === guest.id && job.isActive);
	return hasJob && isLeftBehind(volume, facts)
		? {effect: 'shown', why: `replication leaves out ${key} on ${storage ?? ''}`}
		: null;
}

/**
 * Whether a local disk is not replicated. Replication takes the ZFS disks without `replicate=0` (qemu-server,
 * QemuConfig.pm, get_replicatable_volumes).
 */
export function isLeftBehind(
	{storage: name, kind, skipsReplication}: Volume,
	{storages}: MachineFacts,
): boolean {
	if (name === null || kind !== 'disk') return false;
	const storage = findNamed(storages, name);
	return storage === undefined
		? skipsReplication || name === 'local-lvm' || name === 'local'
		: !storage.isShared && (skipsReplication || storage.type !== 'zfspool');
}

/**
 * Checks that a node has the bridge and VLAN of a guest's NIC. If the guest's own node lacks the bridge too, it comes
 * from SDN or a missing file, and is no obstacle.
 */
function nicObstacle(
	{bridge, tag}: GuestNic,
	home: ImportedNode | undefined,
	node: ImportedNode,
): Why | null {
	const homeUplinks = home && bridgeUplinks(bridge, home);
	if (homeUplinks === undefined || node.isAssumed) return null;
	const there = bridgeUplinks(bridge, node);
	if (there === undefined) return {effect: 'blocks', why: `there is no bridge ${bridge}`};
	const passes = ({vlans}: Interface): boolean =>
		tag === null ||
		vlans === null ||
		vlans.tagged === 'all' ||
		vlans.tagged.includes(tag) ||
		vlans.untagged === tag;
	if (!homeUplinks.some(passes) || there.some(passes)) return null;
	const problem = there.length === 0 ? 'has no working port' : `does not pass VLAN ${tag ?? ''}`;
	return {effect: 'isolates', why: `the bridge ${bridge} ${problem} there`};
}

/** The ports of a bridge that are up, or `undefined` if the node has no such bridge. */
function bridgeUplinks(
	bridge: string,
	{interfaces}: ImportedNode,
): readonly Interface[] | undefined {
	const ports = findNamed(interfaces, bridge)?.ports;
	return ports && interfaces.filter(({name, isDown}) => ports.includes(name) && !isDown);
}

/** Removes the nodes on which a guest cannot work from its `group`. */
export function withoutBlockedNodes(
	guest: ServiceSpec,
	obstacles: readonly Obstacle[],
	cluster: ImportedCluster,
): ServiceSpec {
	const blocked = obstacles
		.filter(({effect}) => effect === 'blocks' || effect === 'isolates')
		.map(({node}) => node);
	if (blocked.length === 0) return guest;
	const left = difference(allowedNodes(guest, cluster), blocked);
	const {group, strict: _, ...rest} = guest;
	// Nodes outside a rule that is not strict rank below all that are in it.
	const ranks = group === undefined || Array.isArray(group) ? null : new Map(Object.entries(group));
	return {
		...rest,
		group: ranks === null ? [...left] : recordOf(left, name => [name, (ranks.get(name) ?? -1) + 1]),
	};
}

const SENTENCES: Readonly<
	Record<Obstacle['effect'], (guests: string, nodes: string, why: string) => string>
> = {
	blocks: (guests, nodes, why) =>
		`${guests} cannot start on ${nodes}: ${why}. The design rules that out, but HA may try; fix it or add a strict node rule.`,
	shown: (guests, nodes, why) => `${guests} cannot start on ${nodes}: ${why}.`,
	'may-block': (guests, nodes, why) =>
		`${guests} may not start on ${nodes}: ${why}. Remove it, or make sure that every node has it.`,
	isolates: (guests, nodes, why) =>
		`${guests} would be unreachable on ${nodes}: ${why}. The design rules that out, but HA may choose it.`,
};

/** Reports one finding for all guests with the same obstacle. */
export function reportObstacles(obstacles: readonly Obstacle[], notes: Notes): void {
	for (const same of groupBy(obstacles, ({effect, why}) => `${effect} ${why}`).values()) {
		const [{effect, why, guest}] = same;
		const guests = uniq(same.map(({guest: {id, name}}) => (name === '' ? id : `${id} (${name})`)));
		const names = `The HA ${oneOrMany(guests, 'guest', 'guests')} ${listed(guests)}`;
		const nodes = listed(uniq(same.map(({node}) => node)));
		noteSerious(notes, SENTENCES[effect](names, nodes, why), guest.from);
	}
}
