/**
 * Finds the guests whose VLAN tag cuts off their node. On a Linux bridge that is not VLAN-aware, Proxmox VE creates `eno1.40` and
 * `vmbr0v40` for a guest with `tag=40` (pve-common, Network.pm, activate_bridge_vlan). The frames of VLAN 40 then go to that new
 * bridge, and no longer to an address on `vmbr0.40` or `eno1.40`.
 */
import {uniq} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import {listed, oneOrMany} from '../../../core/text.ts';
import type {ServiceSpec} from '../../../model/design/design.types.ts';
import {noteDropped, type Notes} from '../../../model/draft/import-notes.ts';
import type {ImportedCluster} from '../cluster/cluster.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import type {GuestConfig, GuestNic, Interface} from '../facts.types.ts';
import {isAddressed} from '../formats/_interface.ts';
import {findNamed} from '../named.ts';
import {allowedNodes} from './guest-needs.ts';

export type TagConflict = GuestNic & {
	readonly guest: GuestConfig;
	readonly node: string;
	/** The node's interface whose address stops working. */
	readonly victim: string;
};

/** Checks the guest's own node, and the nodes that HA may move it to. */
export function findTagConflicts(
	guest: GuestConfig,
	service: ServiceSpec,
	cluster: ImportedCluster,
): readonly TagConflict[] {
	const others = service.highlyAvailable === true ? allowedNodes(service, cluster) : [];
	return cluster.members
		.filter(({name}) => name === service.server || others.includes(name))
		.flatMap(node =>
			guest.nics.flatMap(nic =>
				findVictims(node, nic).map(({name}) => ({...nic, guest, node: node.name, victim: name})),
			),
		);
}

function findVictims({interfaces}: ImportedNode, {bridge, tag}: GuestNic): readonly Interface[] {
	const {isVlanAware, ports = []} = findNamed(interfaces, bridge) ?? {};
	if (tag === null || isVlanAware !== false) return [];
	return interfaces.filter(
		vlan =>
			vlan.tag === tag &&
			(isAddressed(vlan) || vlan.unknownAddress !== null) &&
			(vlan.of === bridge || ports.some(port => vlan.name === `${port}.${tag}`)),
	);
}

/** A design has no tags of guests, so the conflict counts as dropped and keeps the design from being ready. */
export function reportTagConflicts(conflicts: readonly TagConflict[], notes: Notes): void {
	for (const same of groupBy(conflicts, ({bridge, victim}) => `${bridge} ${victim}`).values()) {
		const [{bridge, tag, victim, guest}] = same;
		const guests = uniq(same.map(conflict => conflict.guest.id));
		const nodes = listed(uniq(same.map(({node}) => node)));
		const newBridge = `${bridge}v${tag ?? ''}`;
		noteDropped(
			notes,
			`Starting ${oneOrMany(guests, 'guest', 'guests')} ${listed(guests)} with tag ${tag ?? ''} cuts off the address on ${victim} of ${nodes}. ` +
				`${bridge} is not VLAN-aware, so Proxmox VE gives that VLAN to a new bridge, ${newBridge}. ` +
				(victim.startsWith(`${bridge}.`)
					? `Make ${bridge} VLAN-aware, or move the address to ${newBridge}.`
					: `Move the address to ${newBridge}.`),
			{from: guest.from},
		);
	}
}
