/** Machines that route for others, such as firewalls with a tunnel between them, where their files are among those read. */
import {isSubset} from 'es-toolkit/array';
import type {ServerSpec} from '../../../model/design/design.types.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import {cite} from '../notes.ts';
import type {SubnetRoute} from '../routing.types.ts';
import {isSingle, withoutPrefixLength} from '../addresses.ts';
import type {Notes} from '../../../model/draft/import-notes.ts';
import {addressesOfNode} from '../cluster/stack.ts';
import {recordOf, stated, unlessEmpty} from '../stated.ts';

type Gateway = Pick<ServerSpec, 'forwards' | 'routes'>;

/** Returns a function that gives a machine's routing keys for the design. */
export function gatewaysAmong(
	nodes: readonly ImportedNode[],
	notes: Notes,
): (node: ImportedNode) => Gateway {
	const known = new Set(nodes.flatMap(addressesOfNode));
	// Routes between the loopback addresses of a mesh belong to `stack.routing`.
	const meshed = new Set(nodes.filter(({spoken}) => spoken !== undefined).flatMap(addressesOfNode));
	const routesOf = ({facts}: ImportedNode) =>
		facts.subnetRoutes.filter(
			({via, subnet}) => known.has(via) && !meshed.has(withoutPrefixLength(subnet)),
		);
	const isToNextHop = ({subnet, via}: SubnetRoute): boolean =>
		isSingle(subnet) &&
		nodes.some(node => isSubset(addressesOfNode(node), [via, withoutPrefixLength(subnet)]));
	const nextHops = new Set(
		nodes.flatMap(node => [
			...node.interfaces.map(({gateway}) => gateway),
			// A machine takes packets for its own addresses without forwarding them.
			...routesOf(node).flatMap(route => (isToNextHop(route) ? [] : route.via)),
		]),
	);
	return node => {
		const routes = routesOf(node);
		cite(notes, ['servers', node.name, 'routes'], routes[0]?.from);
		const {providerRoutes = [], assumedRoutes = []} = node;
		return stated({
			forwards: addressesOfNode(node).some(address => nextHops.has(address)) || null,
			routes: unlessEmpty(
				recordOf([...routes, ...providerRoutes, ...assumedRoutes], ({subnet, via}) => [
					subnet,
					via,
				]),
			),
		});
	};
}
