/**
 * A `broadcast` bond with a NIC for each other node is the switchless mesh of Proxmox's page "Full Mesh Network for Ceph Server".
 * A design has that mode only for such a mesh.
 */
import {groupBy} from '../../../core/group-by.ts';
import {noteDropped, ALL_BUT_VOTES, type Notes} from '../../../model/draft/import-notes.ts';
import {subnetsOf} from '../addresses.ts';
import type {Interface} from '../facts.types.ts';
import {addressesOn, hasGateway} from '../formats/_interface.ts';
import {ask} from '../notes.ts';
import type {ImportedNode} from './cluster.types.ts';
import {serverNameOfHost} from './names.ts';
import {builtOn, hasAddressIn, mapInterfaces} from './stack.ts';

export type BroadcastBond = {
	readonly node: ImportedNode;
	readonly bond: Interface;
	/** The bond itself, and the bridges and VLANs on it. */
	readonly above: readonly Interface[];
};

const subnetsAbove = ({above}: BroadcastBond): readonly string[] => subnetsOf(addressesOn(above));

/** Returns the broadcast bonds of each subnet. */
export function broadcastGroups(
	nodes: readonly ImportedNode[],
): readonly (readonly BroadcastBond[])[] {
	const bonds = nodes.flatMap(node =>
		node.interfaces
			.filter(({mode}) => mode === 'broadcast')
			.map(bond => ({
				node,
				bond,
				above: builtOn(bond, node.interfaces),
			})),
	);
	return [...groupBy(bonds, bond => subnetsAbove(bond).toSorted()[0] ?? '').values()];
}

/** Turns the broadcast bonds that cannot be a mesh into `active-backup` bonds, and says so. Other machines must be among the nodes. */
export function withBroadcastMeshes(
	nodes: readonly ImportedNode[],
	notes: Notes,
): readonly ImportedNode[] {
	const switched = broadcastGroups(nodes).flatMap(group => {
		const bonds = group.map(({bond}) => bond);
		const [first] = bonds;
		if (first === undefined) return [];
		if (isMesh(group, nodes)) {
			askAboutCables(group, notes);
			return [];
		}
		noteDropped(
			notes,
			`${first.name} has the mode \`broadcast\`, which a design has only for a mesh. \`active-backup\` on a switch stands for it.`,
			{from: first.from, ...ALL_BUT_VOTES},
		);
		return bonds;
	});
	return nodes.map(node =>
		mapInterfaces(node, iface =>
			switched.includes(iface) ? {...iface, mode: 'active-backup'} : iface,
		),
	);
}

/** A gateway, another machine in the subnet, or a switch that LLDP shows speaks against a mesh. */
function isMesh(group: readonly BroadcastBond[], nodes: readonly ImportedNode[]): boolean {
	const subnets = group.flatMap(subnetsAbove);
	const inSubnet = nodes.filter(node => hasAddressIn(node, subnets));
	return (
		inSubnet.length === group.length &&
		group.every(
			member =>
				member.bond.ports.length === group.length - 1 &&
				!member.above.some(hasGateway) &&
				neighboursOf(member).every(name => group.some(({node}) => node.name === name)),
		)
	);
}

/** A NIC's firmware may send LLDP too, without a name. */
const neighboursOf = ({node, bond}: BroadcastBond): readonly string[] =>
	node.facts.neighbours
		.filter(
			neighbour => bond.ports.includes(neighbour.nic) && neighbour.device !== neighbour.chassis,
		)
		.map(neighbour => serverNameOfHost(neighbour.device));

function askAboutCables(group: readonly BroadcastBond[], notes: Notes): void {
	const unheard = group.find(member => neighboursOf(member).length < member.bond.ports.length);
	if (unheard !== undefined) {
		ask(
			notes,
			`Is the broadcast bond ${unheard.bond.name} cabled directly to each other node? That is assumed.`,
			{weight: 72, path: ['cables']},
		);
	}
}
