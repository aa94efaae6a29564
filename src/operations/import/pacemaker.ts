/** Looks up Pacemaker's configuration, and what its resources need. */
import {serverNameOfHost} from './cluster/names.ts';
import type {MachineFacts, Sourced} from './facts.types.ts';
import {isFalse, MANDATORY} from './formats/cib.ts';
import {hasNamed} from './named.ts';
import type {Cib, CibResource} from './pacemaker.types.ts';

/** Returns the newest of the nodes' copies of the CIB, which is the one that Pacemaker uses. */
export const newestCib = ({cibs}: MachineFacts): Sourced<Cib> | undefined =>
	cibs.toSorted(({version: a}, {version: b}) => b[0] - a[0] || b[1] - a[1])[0];

export const byId = (id: string, {resources}: Cib): readonly CibResource[] =>
	resources.filter(({ids}) => ids.includes(id));

/** The resource, and all that it must run with. */
export function withNeeded(resource: CibResource, cib: Cib): readonly CibResource[] {
	const needed = new Set([resource]);
	for (const {ids} of needed) {
		for (const {other} of cib.colocations.filter(
			colocation => colocation.score >= MANDATORY && ids.includes(colocation.resource),
		))
			for (const found of byId(other, cib)) needed.add(found);
	}
	return [...needed];
}

/** Agents whose resource has data on a disk. */
const USES_DISK = /Filesystem|LVM|VirtualDomain|Xen|ZFS|iSCSI|Raid|drbd|exportfs/i;

/** Whether a resource that moves has data on a disk that no file of DRBD describes. */
export function hasUnknownDisk(resource: CibResource, cib: Cib, {drbd}: MachineFacts): boolean {
	const needed = withNeeded(resource, cib);
	return (
		resource.kind !== 'clone' &&
		needed.some(({agents}) => agents.some(agent => USES_DISK.test(agent))) &&
		!needed.some(({drbdResources}) => drbdResources.some(name => hasNamed(drbd, name)))
	);
}

/** The name of the shared disk that stands for all such disks. */
export const UNKNOWN_DISK = 'data';

/** The scores that location constraints give a resource or a fence device on a node. */
export const scoresOf = (
	{ids}: {readonly ids: readonly string[]},
	node: string,
	{locations}: Cib,
): readonly number[] =>
	locations.flatMap(location =>
		ids.includes(location.resource) && serverNameOfHost(location.node) === node
			? location.score
			: [],
	);

/** Whether resources run only on the nodes that a constraint names. */
export const isOptIn = ({properties}: Cib): boolean => isFalse(properties.get('symmetric-cluster'));
