/** Small questions that many checks and repairs ask of a network. */
import {lookupOf, portKey, serversOf} from '../../model/network/queries/lookup.ts';
import type {DeviceId} from '../../core/ids.ts';
import type {Cluster, Ring} from '../../model/network/cluster.types.ts';
import type {Network, PortRef} from '../../model/network/network.types.ts';
import {pathTo} from '../../model/network/queries/path.ts';
import type {Path} from '../../model/network/queries/path.types.ts';
import {portsBeneath} from '../../model/network/queries/ports-beneath.ts';
import {ringPaths} from '../../model/network/queries/reach.ts';
import {cablesOf} from '../../model/network/queries/storage-paths.ts';
import {uniq} from 'es-toolkit/array';
import {leasedDisk, type LeasedDisk} from '../../model/network/queries/leases.ts';

/** All of corosync's links, whether they work or not. */
export const corosyncLinks = ({cluster}: Pick<Network, 'cluster'>): readonly Ring[] =>
	cluster?.rings ?? [];

/** The nodes' interfaces on these links. */
export const endsOfLinks = (links: readonly Ring[]) => links.flatMap(({addresses}) => addresses);

/** Whether corosync uses one link at a time, chosen by priority. */
export const isPassiveKnet = ({cluster}: Network): boolean =>
	cluster?.transport === 'knet' && cluster.linkMode === 'passive';

export const usesMulticast = ({cluster}: Network): boolean => cluster?.transport === 'udp';

export const hasHaFencing = ({cluster}: Network): boolean => cluster?.haFencing === true;

export const backupServerOf = ({traffic}: Network): DeviceId | undefined =>
	traffic.backup?.ends[0]?.device;

export const isForHome = ({requirements}: Network): boolean =>
	requirements.survival.purpose.startsWith('home');

/** An interface's first address. It is empty if there is none, and no path leads there. */
export const firstAddressAt = (network: Network, end: PortRef): string =>
	lookupOf(network).ports.get(portKey(end))?.addresses[0]?.address ?? '';

export const pathToPort = (network: Network, from: DeviceId, to: PortRef): Path | null =>
	pathTo(network, {from, address: firstAddressAt(network, to)});

/** The disk space of the servers that state it. */
export const statedDiskBytes = (network: Network): ReadonlyMap<DeviceId, number> =>
	new Map(
		serversOf(network).flatMap(({id, resources}) =>
			typeof resources?.diskBytes === 'number' ? [[id, resources.diskBytes]] : [],
		),
	);

/** The disk space of each OSD host, or `null` without Ceph, or if one of them does not state it. */
export function osdDiskBytes(network: Network): ReadonlyMap<DeviceId, number> | null {
	const stated = statedDiskBytes(network);
	const hosts = (network.workload.ceph?.osdHosts ?? []).map(({device}) => device);
	return hosts.length > 0 && hosts.every(host => stated.has(host))
		? new Map(hosts.map(host => [host, stated.get(host) ?? 0]))
		: null;
}

/** The bonds of several NICs beneath these interfaces. */
export const bondsUnder = (network: Network, ends: readonly PortRef[]) =>
	ends.flatMap(end =>
		portsBeneath(network, end).flatMap(({name, over}) =>
			over?.kind === 'bond' && over.ports.length > 1
				? {...over, name: `${end.device}.${name}`, port: {device: end.device, port: name}}
				: [],
		),
	);

/** The cables that these links' packets cross. */
export const cablesOfRings = (network: Network, links: readonly Ring[]) =>
	uniq(ringPaths(network, links).flatMap(cablesOf));

/** The nodes that do not have exactly one vote. */
export const listWeightedNodes = ({members}: Pick<Cluster, 'members'>): readonly DeviceId[] =>
	members.filter(({votes}) => votes !== 1).map(({device}) => device);

/** Returns `null` unless some guest runs under a sanlock lease. */
export function findUsedLeases({workload}: Network): LeasedDisk | null {
	const leased = leasedDisk(workload);
	return leased?.guests.length === 0 ? null : leased;
}
