/** Imports storage on other servers. NFS and SMB keep their kind, and everything else becomes an iSCSI disk. */
import {uniqBy} from 'es-toolkit/array';
import {withoutEmpty} from '../../../core/merge-patch.ts';
import type {StackSpec} from '../../../model/design/design.types.ts';
import {withoutPrefixLength} from '../addresses.ts';
import type {ImportedCluster} from '../cluster/cluster.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import {holderOf, interfaceOn, nextHopTo} from '../cluster/stack.ts';
import type {Notes} from '../../../model/draft/import-notes.ts';
import {hasGateway, isAddressed} from '../formats/_interface.ts';
import {namesOf} from '../named.ts';
import {ask, cite} from '../notes.ts';
import {recordOf} from '../stated.ts';
import {multipathOf} from './multipath.ts';

type Disks = Pick<StackSpec, 'iscsi' | 'nfs' | 'smb'>;

export function importSharedDisks(
	{members, nodes, stores, facts}: ImportedCluster,
	notes: Notes,
): Disks {
	const disks: {[Kind in keyof Disks]-?: NonNullable<Disks[Kind]>} = {iscsi: {}, nfs: {}, smb: {}};
	for (const {kind, name, hosts, clients, from, logsInOnlyAtBoot} of stores.remote) {
		const servers = nodes.filter(node => hosts.some(host => holderOf(node, host) !== undefined));
		const users = members.filter(member => clients?.includes(member.name) ?? true);
		const paths = pathsTo(hosts, servers, users);
		const [targets, names] = [namesOf(servers), namesOf(users)];
		const [[server = ''], [over = {}]] = [targets, paths];
		cite(notes, ['stack', kind, name], from);
		if (kind === 'iscsi') {
			disks.iscsi[name] = {
				target: targets.length > 1 ? targets : server,
				initiators: names,
				over: paths.length > 1 ? paths : over,
				// Proxmox VE runs a guest on only one node, and locks the storage of its disks.
				protection: 'cluster-lvm',
				...(logsInOnlyAtBoot && {keepsTrying: false}),
				...(hosts.length > 1 && {multipath: multipathOf(facts, name, notes)}),
			};
		} else {
			const [address] = hosts;
			const [first] = servers.flatMap(node => holderOf(node, address)?.addresses ?? []);
			const isFirst = first === undefined || withoutPrefixLength(first) === address;
			disks[kind][name] = {server, ...(!isFirst && {address}), clients: names, over};
		}
	}
	for (const {name} of nodes.filter(
		node =>
			node.isAssumed &&
			node.interfaces.length === 1 &&
			stores.remote.some(({hosts}) => hosts.length === 1 && holderOf(node, hosts[0]) !== undefined),
	)) {
		ask(
			notes,
			`Does ${name} have a single cable? That is assumed, the worse case. If it has a bond, add it.`,
			{
				weight: 55,
				path: ['servers', name],
				worstCase: true,
				failures: [`cable:${name}-*`, `uplink:${name}-*`],
			},
		);
	}
	return withoutEmpty(disks);
}

/** Returns one path for each network, which names every machine's interface in that network. */
function pathsTo(
	hosts: readonly string[],
	servers: readonly ImportedNode[],
	users: readonly ImportedNode[],
): Record<string, string>[] {
	const paths = hosts.map(host =>
		recordOf([...servers.filter(node => interfaceOn(node, host) !== undefined), ...users], node => [
			node.name,
			interfaceTowards(host, node),
		]),
	);
	return uniqBy(paths, path => JSON.stringify(path));
}

/** Returns the interface in the server's subnet, else that of a route to it, else the one with the default gateway. */
function interfaceTowards(host: string, node: ImportedNode): string {
	const via = nextHopTo(node, host) ?? host;
	const addressed = node.interfaces.filter(isAddressed);
	return (interfaceOn(node, via) ?? addressed.find(hasGateway) ?? addressed[0])?.name ?? '';
}
