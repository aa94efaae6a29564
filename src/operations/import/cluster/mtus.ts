/** Machines of one subnet whose MTUs differ: small packets pass, large ones vanish, and corosync or Ceph hangs under load only. */
import {groupBy} from '../../../core/group-by.ts';
import {listed} from '../../../core/text.ts';
import {parseAddress, subnetOf} from '../../../model/network/subnet.ts';
import {noteSerious, type Notes} from '../../../model/draft/import-notes.ts';
import type {ImportedNode} from './cluster.types.ts';

export function compareMtus(nodes: readonly ImportedNode[], notes: Notes): void {
	const uses = nodes
		.filter(({isAssumed}) => !isAssumed)
		.flatMap(({name, interfaces}) =>
			interfaces.flatMap(iface =>
				iface.addresses.flatMap(text => {
					const address = parseAddress(text);
					const mtu = iface.mtu ?? 1500;
					return address === null ? [] : [{subnet: subnetOf(address), mtu, name, from: iface.from}];
				}),
			),
		);
	for (const [subnet, same] of groupBy(uses, use => use.subnet)) {
		const [first] = same;
		if (same.some(({mtu}) => mtu !== first.mtu)) {
			const values = same.map(({name, mtu}) => `${mtu} on ${name}`);
			noteSerious(
				notes,
				`The MTUs in ${subnet} differ: ${listed(values, 8)}. Packets larger than the smallest vanish.`,
				first.from,
			);
		}
	}
}
