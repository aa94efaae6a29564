/**
 * Infers the switches and routers between the machines, which only LLDP or the owner can confirm. Machines of one
 * subnet are put on one switch, and all switches are assumed to fail together. That is the worst case, so no verdict
 * is better than the truth. A router joins the subnets of single machines, and a provider's VLAN becomes that
 * provider's network.
 */
import {partition, uniq} from 'es-toolkit/array';
import {intersects} from '../../../core/lists.ts';
import type {ImportedCluster} from '../cluster/cluster.ts';
import {
	endOf,
	findLayer2Networks,
	type ImportedNic,
	type Layer2Network,
} from '../cluster/networks.ts';
import {inferMesh, type Mesh} from '../cluster/mesh.ts';
import {isVlanOf} from '../cluster/rented.ts';
import type {Notes} from '../../../model/draft/import-notes.ts';
import {hasNamed} from '../named.ts';
import {ask} from '../notes.ts';
import {recordOf} from '../stated.ts';
import {inferCablings, type Cabling} from './cabling.ts';
import {cableNameOfNic, lineSpeed} from './line-speed.ts';
import {reportLostSizes} from './measured.ts';
import {addMedia} from './media.ts';
import {reportLinkState} from './link-state.ts';
import {addRouter} from './routed.ts';
import {readSwitchAnswer} from './switch-answer.ts';
import {addSwitches} from './switches.ts';
import {addRentedNetworks, addRoutedPrivateNetworks} from './rented-networks.ts';
import type {ClusterToWire, Wiring} from './wiring.types.ts';
import {inferSwitchPortVlans} from './switch-ports.ts';

export type Wired = {
	readonly wiring: Wiring;
	/** The NICs whose other end is known, such as `pve1.eno1`. */
	readonly told: readonly string[];
	/** The NICs whose switch is unknown, grouped by network. */
	readonly open: readonly {readonly nics: readonly string[]; readonly subnets: readonly string[]}[];
};

/** Infers the wiring. `answer` says which NICs go to which switch, in the form that `readSwitchAnswer` reads. */
export function inferWiring(
	cluster: ImportedCluster,
	answer: string | undefined,
	notes: Notes,
): Wired {
	const {nodes, vlans, links, members} = cluster;
	const mesh = inferMesh(nodes);
	const isDirect = (nic: ImportedNic): boolean =>
		mesh.cables.flat().map(endOf).includes(endOf(nic));
	const wires = findLayer2Networks(nodes).filter(({nics}) => !nics.every(isDirect));
	const isRented = (wire: Layer2Network): boolean => wire.nics.every(isVlanOf(vlans));
	const [rented, own] = partition(wires, isRented);
	const shared = own.filter(wire => wire.nics.length > 1);
	const nics = shared.flatMap(wire => wire.nics);
	const known = {
		nodes,
		answer: answer === undefined ? null : readSwitchAnswer(answer, {nodes, links, nics}),
	};
	const cablings = inferCablings(shared, known, notes);
	for (const node of nodes) reportLinkState(node, notes);
	reportLostSizes(nodes, notes);
	const wiring: Wiring = {switches: {}, cables: {}, providers: {}, uplinks: {}, sharedRisks: {}};
	addRouter(cluster, {wires: own, cablings, wiring}, notes);
	addRentedNetworks(cluster, {wires: rented, wiring}, notes);
	addRoutedPrivateNetworks(cluster, wiring, notes);
	const between = addSwitches(cablings, {...known, facts: cluster.facts, wiring}, notes);
	wiring.cables = {...nicCables(cablings, {nodes, mesh}, notes), ...between};
	addMedia(wiring, nodes, notes);
	const wordFor = ({node, name}: ImportedNic): string => (hasNamed(members, node) ? name : node);

	return {
		wiring,
		told: cablings
			.flatMap(({plugs, straight}) => [
				...plugs.flatMap(({nic, isKnown}) => (isKnown ? nic : [])),
				...straight.flat(),
			])
			.map(endOf),
		open: cablings
			.filter(({isGuessed}) => isGuessed)
			.map(({wire, plugs}) => ({
				subnets: wire.subnets,
				nics: uniq(plugs.map(({nic}) => wordFor(nic))),
			})),
	};
}

/** The cables of all NICs that have a carrier. */
function nicCables(
	cablings: readonly Cabling[],
	{nodes, mesh}: Pick<ClusterToWire, 'nodes'> & {readonly mesh: Mesh},
	notes: Notes,
): Wiring['cables'] {
	const portOf = inferSwitchPortVlans(nodes, notes);
	askAboutMesh(mesh, notes);
	const down = nodes.flatMap(({name: node, interfaces}) =>
		interfaces.filter(({isDown}) => isDown).map(({name}) => endOf({node, name})),
	);
	const direct = (pairs: Cabling['straight']) =>
		pairs.map(([nic, other]) => ({nic, to: endOf(other), port: {}}));
	const all = [
		...cablings.flatMap(({plugs, straight}) => [
			...plugs.map(({nic, to}) => ({nic, to, port: portOf(nic)})),
			...direct(straight),
		]),
		...direct(mesh.cables),
	];
	return recordOf(all, ({nic, to, port}) => {
		const [name, ends] = [cableNameOfNic(nic), [endOf(nic), to]];
		return [
			name,
			intersects(ends, down)
				? null
				: {ends, ...port, ...lineSpeed(nodes, nic, {notes, path: ['cables', name]})},
		];
	});
}

function askAboutMesh({cables, assumed}: Mesh, notes: Notes): void {
	const [first] = cables.at(-assumed) ?? [];
	if (assumed > 0 && first !== undefined) {
		ask(
			notes,
			'Which NIC is cabled to which server? The order of the NICs is assumed. `ip route` on each server shows it while all cables work.',
			{
				weight: 65,
				path: ['cables', cableNameOfNic(first)],
				// In a full mesh the order changes nothing but names.
				worstCase: cables.length <= 3,
			},
		);
	}
}
