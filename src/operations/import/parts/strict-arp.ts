/** Servers whose NICs answer ARP only for their own addresses, and the mesh NICs that this silences. */
import {isIpv6} from '../../../core/address-family.ts';
import {listed} from '../../../core/text.ts';
import {noteSerious, type Notes} from '../../../model/draft/import-notes.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {routedKernel} from '../../../model/network/queries/routed-hops.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import {findMeshRouters} from '../cluster/routing.ts';
import type {Interface, ClusterSetting} from '../facts.types.ts';
import {namesOf} from '../named.ts';

/** Returns `null` if no file sets `arp_ignore`. The files apply in the order of their names (sysctl.d(5)). */
export function readStrictArp({facts}: ImportedNode): boolean | null {
	const last = facts.settings
		.filter(({key}) => key === 'arp_ignore')
		.reduce<ClusterSetting | undefined>(
			(latest, next) => (latest && fileNameOf(latest) > fileNameOf(next) ? latest : next),
			undefined,
		);
	return last === undefined ? null : ['1', '2'].includes(last.value);
}

const fileNameOf = ({from: {what, file}}: ClusterSetting): string =>
	(what.includes('/') ? what : file).replace(/.*\//, '');

/** Reports mesh NICs that lack the loopback's address although `arp_ignore` is set. The `presumed` servers have it set unless a file says otherwise. */
export function reportSilentMeshNics(
	network: Network,
	{
		nodes,
		presumed = [],
	}: {readonly nodes: readonly ImportedNode[]; readonly presumed: readonly string[] | undefined},
	notes: Notes,
): void {
	for (const {node, address} of findMeshRouters(nodes)) {
		const server = network.devices.find(({id}) => id === node.name);
		const isStrict = readStrictArp(node) ?? presumed.includes(node.name);
		if (server === undefined || node.isAssumed || !isStrict || isIpv6(address)) continue;
		const {borrowing} = routedKernel(network, server, true);
		const silent = node.interfaces.filter(
			iface =>
				borrowing.includes(iface.name) &&
				!usesNextHop(iface, node) &&
				!iface.extraLines.some(line => line.startsWith(`address ${address}/`)),
		);
		if (silent.length > 0)
			noteSerious(
				notes,
				`${node.name}: ${address}/32 is missing on ${listed(namesOf(silent))}. ` +
					'With `arp_ignore`, that cuts the mesh. An export adds the address.',
				silent[0]?.from,
			);
	}
}

/** A neighbour that routes through the NIC's own address never asks for the loopback's. */
const usesNextHop = ({name, addresses}: Interface, {facts}: ImportedNode): boolean =>
	addresses.length > 0 &&
	!facts.hostRoutes.some(({device, via}) => device === name && via === null);
