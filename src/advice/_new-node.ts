/** Which node a new one can be wired like, and who may use a store. */
import type {DesignSpec} from '../design/design.types.ts';
import {addServer} from '../design/edit/servers.ts';
import {copyOf, nodesOf, unlessRefused} from '../design/edit/spec.ts';

export function canCopyNode({services: _, ...hardware}: DesignSpec, template: string): boolean {
	return unlessRefused(() => addServer(copyOf(hardware), template)) !== null;
}

/** By store: the lists of the servers that may use it. */
export function clientsByStore({stack}: DesignSpec): ReadonlyMap<string, string[]> {
	const lists = <Store>(
		kind: string,
		stores: Record<string, Store> | undefined,
		listOf: (store: Store) => string[] | undefined,
	) =>
		Object.entries(stores ?? {}).flatMap(([name, store]) => {
			const list = listOf(store);
			return list === undefined ? [] : [[`${kind}:${name}`, list] as const];
		});
	return new Map([
		...lists('iscsi', stack.iscsi, ({initiators}) => initiators),
		...lists('nfs', stack.nfs, ({clients}) => clients),
		...lists('smb', stack.smb, ({clients}) => clients),
		...lists(
			'gluster',
			stack.gluster?.volumes,
			volume =>
				(volume.clients ??= volume.bricks.slice(0, volume.arbiter === true ? -1 : undefined)),
		),
		...lists('drbd', stack.drbd, ({diskless}) => diskless),
	]);
}

/** The last of these, or of all members, that another can be wired like. */
export function templateAmong(spec: DesignSpec, servers = nodesOf(spec)): string | undefined {
	return servers.findLast(server => canCopyNode(spec, server));
}
