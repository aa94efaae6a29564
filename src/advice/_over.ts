/** The places where a design says which interface something runs over. */
import type {DesignSpec} from '../design/design.types.ts';
import {nodesOf} from '../design/edit/spec.ts';

export type Over = string | Record<string, string>;

/** `users`: the servers that it has to name an interface for. */
type Rewrite = (over: Over, users: readonly string[]) => Over;

export function rewriteOvers(draft: DesignSpec, rewrite: Rewrite): void {
	const members = nodesOf(draft);
	for (const link of draft.stack.corosync?.links ?? []) {
		link.over = rewrite(link.over, members);
	}
	rewriteStorageOvers(draft, rewrite);
	rewriteServiceOvers(draft, rewrite);
	for (const overlay of Object.values(draft.overlays ?? {})) {
		overlay.underlay &&= rewrite(overlay.underlay, Object.keys(overlay.addresses ?? draft.servers));
	}
}

function rewriteServiceOvers(draft: DesignSpec, rewrite: Rewrite): void {
	const members = nodesOf(draft);
	for (const address of Object.values(draft.addresses ?? {})) {
		const holders = Object.keys(address.holders);
		address.over = rewrite(address.over, holders);
		address.track &&= rewrite(address.track, holders);
	}
	for (const service of Object.values(draft.services ?? {})) {
		service.network &&= rewrite(service.network, members);
	}
}

/** `only`: the name of a store, such as `nfs:guests`. */
export function rewriteStorageOvers(
	{stack, ...draft}: DesignSpec,
	rewrite: Rewrite,
	only?: string,
): void {
	const {ceph, gluster} = stack;
	const isMeant = (name: string): boolean =>
		only === undefined || only === name || only.startsWith(`${name}:`);
	const some = <Store>(kind: string, stores: Record<string, Store> = {}): readonly Store[] =>
		Object.entries(stores)
			.filter(([name]) => isMeant(`${kind}:${name}`))
			.map(([, store]) => store);
	if (ceph !== undefined && isMeant('ceph')) {
		const hosts = Object.keys(ceph.osds ?? {});
		ceph.over = rewrite(ceph.over, [...nodesOf({stack, ...draft}), ...ceph.monitors, ...hosts]);
		ceph.cluster_network &&= rewrite(ceph.cluster_network, hosts);
	}
	if (gluster !== undefined && isMeant('gluster')) {
		const users = Object.values(gluster.volumes).flatMap(({bricks, clients = []}) => [
			...bricks,
			...clients,
		]);
		gluster.over = rewrite(gluster.over, users);
	}
	for (const disk of some('iscsi', stack.iscsi)) {
		const users = [...disk.initiators, disk.target].flat();
		disk.over = Array.isArray(disk.over)
			? disk.over.map(path => rewrite(path, users))
			: rewrite(disk.over, users);
	}
	for (const share of [...some('nfs', stack.nfs), ...some('smb', stack.smb)]) {
		share.over = rewrite(share.over, [...share.clients, share.server]);
	}
	for (const resource of some('drbd', stack.drbd)) {
		resource.over = rewrite(resource.over, [...resource.nodes, ...(resource.diskless ?? [])]);
	}
}

const portOn = (over: Over, server: string): string | undefined =>
	typeof over === 'string' ? over : over[server];

/** With other interfaces for some servers; one name where that holds for all. */
export function overWith(
	over: Over,
	users: readonly string[],
	portOf: (server: string, port: string | undefined) => string | undefined,
): Over {
	const servers = new Set([...(typeof over === 'string' ? [] : Object.keys(over)), ...users]);
	if ([...servers].every(server => portOf(server, portOn(over, server)) === portOn(over, server))) {
		return over;
	}
	const pairs = [...servers].flatMap(server => {
		const port = portOf(server, portOn(over, server));
		return port === undefined ? [] : [[server, port] as const];
	});
	const [first] = pairs;
	return first !== undefined && pairs.every(([, port]) => port === first[1])
		? first[1]
		: Object.fromEntries(pairs);
}
