/** Nodes in different subnets reach each other through routers: a hoster's, or the company's own. */
import {isIpv6} from '../../../core/address-family.ts';
import {isPrivate} from '../addresses.ts';
import {
	endOf,
	type ImportedNic,
	isInLayer2Network,
	type Layer2Network,
	nicNamesBelow,
} from '../cluster/networks.ts';
import type {Notes} from '../../../model/draft/import-notes.ts';
import {heldAddresses} from '../cluster/stack.ts';
import {findNamed} from '../named.ts';
import {ask} from '../notes.ts';
import {unlessEmpty} from '../stated.ts';
import type {Cabling} from './cabling.ts';
import {lineSpeed} from './line-speed.ts';
import {hasPingReply} from './measured.ts';
import type {ClusterToWire, Wiring} from './wiring.types.ts';

const ROUTER = 'router';

/** Joins the networks that have an outside gateway by one router, if there are at least two. */
export function addRouter(
	{nodes}: ClusterToWire,
	{
		wires,
		cablings,
		wiring,
	}: {wires: readonly Layer2Network[]; cablings: readonly Cabling[]; wiring: Wiring},
	notes: Notes,
): void {
	// A gateway that is one of the imported machines, or their virtual IP, is not an outside router.
	const inside = heldAddresses(nodes);
	const leadsToRouter = ({node, name}: ImportedNic): boolean =>
		(findNamed(nodes, node)?.interfaces ?? []).some(
			(iface, _, all) =>
				iface.gateway !== null &&
				!inside.has(iface.gateway) &&
				nicNamesBelow(iface, all).includes(name),
		);
	const ways = wires.filter(({nics}) => nics.some(leadsToRouter));
	if (ways.length < 2) {
		return;
	}
	for (const wire of ways) {
		const nic = wire.nics.find(leadsToRouter) ?? {node: '', name: ''};
		const wireSwitch = cablings.find(cabling => cabling.wire === wire)?.switches[0];
		const name = `${wireSwitch ?? nic.node}-uplink`;
		const rate =
			wireSwitch === undefined ? lineSpeed(nodes, nic, {notes, path: ['uplinks', name]}) : {};
		wiring.uplinks[name] = {from: wireSwitch ?? endOf(nic), to: ROUTER, ...rate};
	}
	if (!hasPingReply(nodes, address => ways.some(way => isInLayer2Network(way)(address)))) {
		ask(
			notes,
			'How far apart are the nodes? 0.25 ms one way are assumed for each line to the router. ' +
				'Ping from node to node, and give the output to `ringproof ping`.',
			{weight: 80, path: ['providers', ROUTER], failures: [`provider:${ROUTER}`]},
		);
	}
	// The preset is a hoster's public network. A router between private subnets is taken for the owner's.
	const isOwnRouter = ways.every(({subnets}) => arePrivate(subnets));
	if (isOwnRouter) {
		ask(
			notes,
			'Is the router between the nodes’ subnets your own? That is assumed, as their addresses are private. If it is a hoster’s, delete its `scope`.',
			{weight: 58, path: ['providers', ROUTER]},
		);
	}
	const title = 'Between the nodes’ subnets';
	wiring.providers[ROUTER] = {preset: 'routed', title, ...(isOwnRouter && {scope: 'private'})};
}

/** Private networks often have a global IPv6 prefix as well, so IPv6 decides only where there is no IPv4. */
function arePrivate(subnets: readonly string[]): boolean {
	const ipv4 = subnets.filter(subnet => !isIpv6(subnet));
	return subnets.length > 0 && (unlessEmpty(ipv4) ?? subnets).every(isPrivate);
}
