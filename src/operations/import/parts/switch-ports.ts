/** A subnet that some machines tag and others do not is one VLAN all the same: the others' switch ports have it untagged. */
import {listed} from '../../../core/text.ts';
import type {CableSpec} from '../../../model/design/design.types.ts';
import {networkOf} from '../addresses.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import {nicNamesBelow, type ImportedNic} from '../cluster/networks.ts';
import {wireTag} from '../cluster/stack.ts';
import {noteBroken, type Notes} from '../../../model/draft/import-notes.ts';

export function inferSwitchPortVlans(
	nodes: readonly ImportedNode[],
	notes: Notes,
): (nic: ImportedNic) => Pick<CableSpec, 'vlans'> {
	const uses = nodes
		.flatMap(({name: node, interfaces, isAssumed}) =>
			interfaces.flatMap(iface =>
				iface.addresses.map(address => ({
					node,
					isAssumed,
					from: iface.from,
					subnet: networkOf(address),
					tag: wireTag(iface, interfaces),
					nics: nicNamesBelow(iface, interfaces),
				})),
			),
		)
		.filter(({nics}) => nics.length > 0);
	const untagged = new Map<string, number>();
	for (const subnet of new Set(uses.map(use => use.subnet))) {
		const same = uses.filter(use => use.subnet === subnet);
		const [tag, other] = new Set(same.flatMap(use => use.tag ?? []));
		if (tag === undefined) continue;
		if (other !== undefined) {
			noteBroken(
				notes,
				`The VLAN tags of ${subnet} differ: ${listed(
					same.map(use => `${use.tag ?? 'none'} on ${use.node}`),
					8,
				)}.`,
				same[0]?.from,
			);
		}
		const plain = same.filter(use => use.tag === null);
		for (const key of plain.flatMap(({node, nics}) => nics.map(name => `${node}.${name}`)))
			untagged.set(key, tag);
		const known = plain.filter(({isAssumed}) => !isAssumed).map(({node}) => node);
		if (known.length > 0) {
			notes.questions.push({
				weight: 68,
				text: `Is VLAN ${tag} untagged on the switch ports of ${listed(known)}? That is assumed, as other servers tag ${subnet}.`,
				path: ['cables'],
			});
		}
	}
	return ({node, name}) => {
		const tag = untagged.get(`${node}.${name}`);
		return tag === undefined ? {} : {vlans: {untagged: tag, tagged: 'all'}};
	};
}
