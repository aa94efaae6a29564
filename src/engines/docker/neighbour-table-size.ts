/**
 * Checks that the kernel's neighbour table is large enough. All network namespaces share it, and beyond `gc_thresh3`
 * it refuses new entries (arp(7)), so that random nodes of a large cluster never reach each other. The limit belongs
 * to the host, so the lab only reports it.
 */
import {familyOf} from '../../core/address-family.ts';
import type {Lack} from '../interface/engine.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {sharedStores} from '../../model/workload/storage/index.ts';

type Family = 'ipv4' | 'ipv6';

/** The table's size; `null` where it cannot be read, as with rootless Docker. */
type LimitOf = (family: Family) => number | null;

const FAMILIES = ['ipv4', 'ipv6'] as const;

/** The kernel's default of 1024 entries, less a chosen quarter for the host's own traffic and the labs' probes. */
const SHARED_COUNT = 768;

/** How many labs of this design fit into a table of the default size. */
export const labsInNeighbourTable = (network: Network): number =>
	Math.floor(SHARED_COUNT / Math.max(...FAMILIES.map(family => entriesOf(network, family))));

/** A server needs an entry for each address that it talks to, on corosync's links and on the storage networks. */
function entriesOf(network: Network, family: Family): number {
	const traffics = [
		...(network.cluster?.rings ?? []).map(({addresses}) => ({froms: addresses, tos: addresses})),
		...sharedStores(network).flatMap(({traffic}) => traffic),
	];
	const entries = traffics.flatMap(({froms, tos}) =>
		froms.flatMap(from =>
			tos
				.filter(to => to.device !== from.device && `ipv${familyOf(to.address)}` === family)
				.flatMap(to => [`${from.device} ${to.address}`, `${to.device} ${from.address}`]),
		),
	);
	return new Set(entries).size;
}

/** Reports a table that is too small for one lab. */
export function listTooSmallNeighbourTables(network: Network, limitOf: LimitOf): readonly Lack[] {
	return FAMILIES.flatMap(family => {
		const neededCount = entriesOf(network, family);
		const limit = limitOf(family);
		return limit === null || neededCount <= limit
			? []
			: [
					{
						what: 'a ring of so many members',
						why: `its members need ${String(neededCount)} entries in the kernel’s table of neighbours, which takes ${String(limit)}.`,
						remedy: `Make it larger: \`sysctl -w net.${family}.neigh.default.gc_thresh3=${String(2 ** Math.ceil(Math.log2(2 * neededCount)))}\`.`,
					},
				];
	});
}
