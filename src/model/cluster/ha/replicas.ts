/**
 * Models each node's copy of the cluster file system. A partition with quorum shares the newest copy of its members,
 * and a node without quorum keeps what it saw last.
 */
import {emptyFiles} from './files.ts';
import type {HaFiles} from './ha.types.ts';

/** Each node's copy of the files. Nodes with the same content share one object. */
export type Replicas = Map<string, HaFiles>;

/** The memberships that are known to share one copy. The daemons read their files many times between two changes of any copy's holders. */
const UNCHANGED = new WeakMap<Replicas, WeakSet<readonly string[]>>();

/** Returns the files that a node sees. `members` is its membership, or `null` without quorum. */
export function viewFiles(
	replicas: Replicas,
	node: string,
	members: readonly string[] | null,
): HaFiles {
	let newest = replicas.get(node) ?? emptyFiles();
	if (
		members === null ||
		(UNCHANGED.get(replicas)?.has(members) === true && members.includes(node))
	) {
		return newest;
	}
	for (const member of members) {
		const files = replicas.get(member);
		newest = files !== undefined && files.version > newest.version ? files : newest;
	}
	let holdersOutside = 0;
	for (const copy of replicas.values()) {
		holdersOutside += Number(copy === newest);
	}
	for (const member of members) {
		holdersOutside -= Number(replicas.get(member) === newest);
	}
	const files = holdersOutside > 0 ? copyOf(newest) : newest;
	share(replicas, members, files);
	return files;
}

function share(replicas: Replicas, members: readonly string[], files: HaFiles): void {
	if (members.some(member => replicas.get(member) !== files)) {
		UNCHANGED.delete(replicas);
		members.forEach(member => replicas.set(member, files));
	}
	UNCHANGED.set(replicas, (UNCHANGED.get(replicas) ?? new WeakSet()).add(members));
}

export function deleteReplica(replicas: Replicas, node: string): void {
	UNCHANGED.delete(replicas);
	replicas.delete(node);
}

/** Copies the files. Orders and results are immutable, so the copies share them. */
function copyOf({services, results, ...rest}: HaFiles): HaFiles {
	return {...structuredClone(rest), services: new Map(services), results: new Map(results)};
}
