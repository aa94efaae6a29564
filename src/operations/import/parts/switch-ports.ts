/** A subnet that some machines tag and others do not is one VLAN all the same: the others' switch ports have it untagged. */
import {groupBy} from '../../../core/group-by.ts';
import {listed} from '../../../core/text.ts';
import type {CableSpec} from '../../../model/design/design.types.ts';
import {networkOf} from '../addresses.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import {endOf, type ImportedNic, nicNamesBelow} from '../cluster/networks.ts';
import {holdingsOf, wireTag} from '../cluster/stack.ts';
import {noteBroken, type Notes} from '../../../model/draft/import-notes.ts';
import {ask} from '../notes.ts';

export function inferSwitchPortVlans(
	nodes: readonly ImportedNode[],
	notes: Notes,
): (nic: ImportedNic) => Pick<CableSpec, 'vlans'> {
	const uses = holdingsOf(nodes)
		.map(({node, iface, address}) => ({
			node,
			from: iface.from,
			subnet: networkOf(address),
			tag: wireTag(iface, node.interfaces),
			nics: nicNamesBelow(iface, node.interfaces),
		}))
		.filter(({nics}) => nics.length > 0);
	const untagged = new Map<string, number>();
	for (const [subnet, same] of groupBy(uses, use => use.subnet)) {
		const [tag, other] = new Set(same.flatMap(use => use.tag ?? []));
		if (tag === undefined) continue;
		if (other !== undefined) {
			noteBroken(
				notes,
				`The VLAN tags of ${subnet} differ: ${listed(
					same.map(use => `${use.tag ?? 'none'} on ${use.node.name}`),
					8,
				)}.`,
				same[0].from,
			);
		}
		const plain = same.filter(use => use.tag === null);
		for (const key of plain.flatMap(({node, nics}) => nics.map(name => `${node.name}.${name}`)))
			untagged.set(key, tag);
		const known = plain.flatMap(({node}) => (node.isAssumed ? [] : node.name));
		if (known.length > 0) {
			ask(
				notes,
				`Is VLAN ${tag} untagged on the switch ports of ${listed(known)}? That is assumed, as other servers tag ${subnet}.`,
				{weight: 68, path: ['cables']},
			);
		}
	}
	return nic => {
		const tag = untagged.get(endOf(nic));
		return tag === undefined ? {} : {vlans: {untagged: tag, tagged: 'all'}};
	};
}
