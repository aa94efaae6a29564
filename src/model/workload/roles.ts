/** What an interface or a cable is for, in the word that its owner would use: the `Ceph` cable, the `iSCSI` network. */
import {memoize} from '../../core/memoize.ts';
import {asName} from '../../core/text.ts';
import type {NamedKind} from '../design/storage.ts';
import {type InterfaceChoice, interfaceNames, portOn} from '../network/interface-choice.ts';
import type {Network, PortRef} from '../network/network.types.ts';
import {guestPortsOf} from '../network/queries/guest-network.ts';
import {deviceOf, lookupOf, memberIds, portKey} from '../network/queries/lookup.ts';
import {portsBeneath} from '../network/queries/ports-beneath.ts';
import {isRented} from '../network/queries/rented.ts';
import {sharedStores} from './storage/index.ts';

const STORAGE_ROLES: Readonly<Record<NamedKind | 'ceph', string>> = {
	ceph: 'Ceph',
	gluster: 'Gluster',
	iscsi: 'iSCSI',
	nvme: 'NVMe',
	fc: 'Fibre Channel',
	sas: 'SAS',
	drbd: 'DRBD',
	nfs: 'NFS',
	smb: 'SMB',
};

/** Returns the role of a server's interface, or `null` if nothing uses it. A NIC or a bond has the role of what runs over it. */
export function portRole(network: Network, port: PortRef): string | null {
	return rolesByPort(network).get(portKey(port)) ?? null;
}

/** Names the network on an interface of the nodes: `the iSCSI network (ens1f0)`, or `the network on eno2`. */
export function networkText(network: Network, over: InterfaceChoice): string {
	const port = interfaceNames(over);
	const [role = null] = memberIds(network).flatMap(
		device => portRole(network, {device, port: portOn(over, device) ?? ''}) ?? [],
	);
	if (role === null) {
		return `the network on ${asName(port)}`;
	}
	return `the ${role === 'LAN' ? role : `${role} network`} (${port})`;
}

type Use = {readonly role: string; readonly end: PortRef};

/** An interface's own use decides, and then that of the interfaces above it. */
const rolesByPort = memoize((network: Network): ReadonlyMap<string, string> => {
	const direct = usesOf(network).filter(({end}) => lookupOf(network).ports.has(portKey(end)));
	const beneath = direct.flatMap(({role, end}) =>
		portsBeneath(network, end).map(({name}) => ({role, end: {device: end.device, port: name}})),
	);
	return new Map(
		[...direct, ...beneath].map(({role, end}) => [portKey(end), role] as const).reverse(),
	);
});

/** Of several uses, the first in this list gives the name: a cable with guests and Ceph is the LAN cable. */
function usesOf(network: Network): readonly Use[] {
	const {traffic, cluster} = network;
	const as = (role: string, ends: readonly PortRef[] | null = null): readonly Use[] =>
		(ends ?? []).map(end => ({role, end}));
	return [
		...guestUses(network),
		...sharedStores(network).flatMap(({name, networks}) =>
			as(STORAGE_ROLES[name.split(':')[0] as NamedKind | 'ceph'], networks.flat()),
		),
		...as('replication', traffic.replication.ends),
		...as('migration', traffic.migration.ends),
		...as(
			'corosync',
			cluster?.rings.flatMap(({addresses}) => addresses),
		),
		...as('backup', traffic.backup?.ends),
	];
}

function guestUses(network: Network): readonly Use[] {
	const stated = new Set(network.workload.services.map(({users}) => users?.ports ?? []));
	const found = memberIds(network)
		.map(node => guestPortsOf(network, node))
		.flatMap(({ports, isKnown}) => (isKnown ? ports : []));
	const ends = [...stated].flat().concat(found);
	if (!isRented(network)) {
		return ends.map(end => ({role: 'LAN', end}));
	}
	const outward = memberIds(network).flatMap(device =>
		deviceOf(network, device).ports.flatMap(({name, gateway}) =>
			gateway === null ? [] : {device, port: name},
		),
	);
	return [
		...outward.map(end => ({role: 'public', end})),
		...ends.map(end => ({role: 'guest', end})),
	];
}
