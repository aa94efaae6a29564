/** Which servers the runbook sets up, by which tools, and at which address it finds them. */
import {difference, uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../core/ids.ts';
import {memoize} from '../../core/memoize.ts';
import type {Network, Server, InterfaceAddress} from '../../model/network/network.types.ts';
import {controllersOf} from '../../model/network/queries/disk-paths.ts';
import {isHba} from '../../model/network/queries/hbas.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {proxmoxVersion} from '../../model/network/queries/release.ts';
import type {Guest, StackEnd} from '../../model/network/workload.types.ts';
import {devicesOfEnds} from '../../model/workload/storage/kind.ts';

export {proxmoxVersion};

/** Returns the servers without their HBAs, which have no settings of a network interface. */
export const serversWithoutHbas = memoize(({devices}: Network): readonly Server[] =>
	devices
		.filter(device => device.kind === 'server')
		.map(server => ({...server, ports: server.ports.filter(port => !isHba(port))})),
);

export const idsOf = (servers: readonly Server[]): readonly DeviceId[] => servers.map(({id}) => id);

export const isProxmoxNode = (network: Network, device: DeviceId): boolean =>
	proxmoxVersion(network) > 0 && memberIds(network).includes(device);

export const isRhel = ({cluster}: Network): boolean => cluster?.preset === 'rhel-ha';

/** Returns the SANs and NASes outside the cluster. They have their own management interface, and may have no shell. */
export function appliancesOf(network: Network): readonly Server[] {
	const targets = new Set([
		...network.workload.sharedDisks.flatMap(controllersOf),
		...network.workload.arrays.flatMap(({controllers}) => controllers),
	]);
	return serversWithoutHbas(network).filter(
		({id, role}) => role === 'bystander' && targets.has(id),
	);
}

export function configurableServersOf(network: Network): readonly Server[] {
	const appliances = appliancesOf(network);
	return difference(serversWithoutHbas(network), appliances);
}

export const namesOf = (parts: readonly {readonly name: string}[]): readonly string[] =>
	parts.map(({name}) => name);

export const addressesOf = (ends: readonly {readonly address: string}[]): readonly string[] =>
	ends.map(({address}) => address);

export const guestsOf = ({workload}: Network): readonly Guest[] => workload.services;

export const guestsOn = (network: Network, servers: readonly DeviceId[]): readonly Guest[] =>
	guestsOf(network).filter(({server}) => servers.includes(server));

export const homesOf = (guests: readonly Guest[]): readonly DeviceId[] =>
	uniq(guests.map(({server}) => server));

export const hasReplicatedGuests = (network: Network): boolean =>
	guestsOf(network).some(({replication}) => replication !== null);

export const monitorHostsOf = ({workload}: Network): readonly DeviceId[] =>
	devicesOfEnds(workload.ceph?.monitors ?? []);

export const osdHostsOf = ({workload}: Network): readonly DeviceId[] =>
	devicesOfEnds(workload.ceph?.osdHosts ?? []);

/** The servers that may hold a virtual IP. */
export const addressHoldersOf = ({workload}: Network): readonly DeviceId[] =>
	workload.addresses.flatMap(({holders}) => devicesOfEnds(holders));

/** Every member's end of every corosync link. */
export const linkEndsOf = ({cluster}: Pick<Network, 'cluster'>): readonly StackEnd[] =>
	cluster?.rings.flatMap(({addresses}) => addresses) ?? [];

export const heldAddressesOf = ({ports}: Pick<Server, 'ports'>): readonly InterfaceAddress[] =>
	ports.flatMap(({addresses}) => addresses);

export const proxmoxNodesAmong = (
	network: Network,
	servers: readonly DeviceId[],
): readonly DeviceId[] => servers.filter(server => isProxmoxNode(network, server));

/** The nodes that have the disk of a replicated guest, its own first. */
export const replicaHoldersOf = (guest: Guest | undefined): readonly DeviceId[] =>
	guest?.replication ? [guest.server, ...guest.replication.devices] : [];
