/** Rewrites the keys with which a design says which interface corosync, storage, guests, jobs and tunnels use. Most are called `over`. */
import {groupBy} from '../../core/group-by.ts';
import type {DesignSpec} from '../../model/design/design.types.ts';
import {writtenNodes} from '../../model/edit/spec.ts';
import {HBA_KINDS, writtenStores} from '../../model/design/storage.ts';
import {
	chooseInterfaces,
	type InterfaceChoice,
	portOn,
} from '../../model/network/interface-choice.ts';

/** Returns the new value of one key. `users` are the servers for which it has to name an interface. */
type Rewrite = (over: InterfaceChoice, users: readonly string[]) => InterfaceChoice;

export function rewriteOvers(draft: DesignSpec, rewrite: Rewrite): void {
	const members = writtenNodes(draft);
	for (const link of draft.stack.corosync?.links ?? []) {
		link.over = rewrite(link.over, members);
	}
	rewriteStorageOvers(draft, rewrite);
	rewriteGuestOvers(draft, rewrite);
	rewriteTrafficOvers(draft, rewrite);
	for (const overlay of Object.values(draft.overlays ?? {})) {
		overlay.underlay &&= rewrite(overlay.underlay, Object.keys(overlay.addresses ?? draft.servers));
	}
}

function rewriteGuestOvers(draft: DesignSpec, rewrite: Rewrite): void {
	const members = writtenNodes(draft);
	for (const address of Object.values(draft.addresses ?? {})) {
		const holders = Object.keys(address.holders);
		address.over = rewrite(address.over, holders);
		address.track &&= rewrite(address.track, holders);
	}
	for (const guest of Object.values(draft.services ?? {})) {
		guest.network &&= rewrite(guest.network, members);
	}
}

function rewriteTrafficOvers(draft: DesignSpec, rewrite: Rewrite): void {
	const {migration, replication, backup} = draft.traffic ?? {};
	for (const job of [migration, replication]) {
		if (job?.over !== undefined) {
			job.over = rewrite(job.over, writtenNodes(draft));
		}
	}
	const onServer = (port: string, server: string): string =>
		portOn(rewrite(port, [server]), server) ?? port;
	if (backup?.over !== undefined) {
		backup.over = onServer(backup.over, backup.to);
	}
	for (const ping of draft.pings ?? []) {
		ping.over &&= onServer(ping.over, ping.between[0] ?? '');
	}
}

/** Rewrites the interfaces of all stores, or with `only` those of one store, such as `nfs:guests`. */
export function rewriteStorageOvers(
	{stack, ...draft}: DesignSpec,
	rewrite: Rewrite,
	only?: string,
): void {
	const {ceph} = stack;
	const isMeant = (name: string): boolean =>
		only === undefined || only === name || only.startsWith(`${name}:`);
	if (ceph !== undefined && isMeant('ceph')) {
		const hosts = Object.keys(ceph.osds ?? {});
		ceph.over = rewrite(ceph.over, [
			...writtenNodes({stack, ...draft}),
			...ceph.monitors,
			...hosts,
		]);
		ceph.cluster_network &&= rewrite(ceph.cluster_network, hosts);
	}
	// Stores are grouped because Gluster's volumes share one network. Stores on HBAs are skipped, since nothing else can use an HBA.
	const stores = writtenStores({stack}).filter(({kind}) => !HBA_KINDS.includes(kind));
	for (const [network, sharing] of groupBy(stores, store => store.network)) {
		if (sharing.some(({kind, store}) => isMeant(store) || only === kind)) {
			// An array offers its ports in the hosts' subnet by itself.
			const users = sharing
				.flatMap(({holders, clients = []}) => [...holders, ...clients])
				.filter(name => Object.hasOwn(draft.servers, name));
			network.over = Array.isArray(network.over)
				? network.over.map(path => rewrite(path, users))
				: rewrite(network.over, users);
		}
	}
}

/** Returns `over` with other interfaces for some servers. It is a single name if all servers use the same one. */
export function withInterfaces(
	over: InterfaceChoice,
	users: readonly string[],
	portOf: (server: string, port: string | undefined) => string | undefined,
): InterfaceChoice {
	const servers = new Set([...(typeof over === 'string' ? [] : Object.keys(over)), ...users]);
	if ([...servers].every(server => portOf(server, portOn(over, server)) === portOn(over, server))) {
		return over;
	}
	return chooseInterfaces(
		[...servers].flatMap(device => {
			const port = portOf(device, portOn(over, device));
			return port === undefined ? [] : {device, port};
		}),
	);
}

/** Makes every key that names one of these interfaces, given as `server.port`, name its successor. */
export function replaceInterfaces(
	draft: DesignSpec,
	successors: ReadonlyMap<string, string>,
): void {
	rewriteOvers(draft, (over, users) =>
		withInterfaces(
			over,
			users,
			(server, port) => successors.get(`${server}.${port ?? ''}`) ?? port,
		),
	);
}
