/** Machines that route for others, such as firewalls with a tunnel between them, where their files are among those read. */
import {addressBits} from '../../../core/address-family.ts';
import type {ServerSpec} from '../../../model/design/design.types.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import type {SubnetRoute} from '../routing.types.ts';
import {withoutPrefixLength} from '../addresses.ts';
import {comment, formatOrigin, type Notes} from '../../../model/draft/import-notes.ts';
import {addressesOfNode} from '../cluster/stack.ts';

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
		(facts?.subnetRoutes ?? []).filter(
			({value}) => known.has(value.via) && !meshed.has(withoutPrefixLength(value.subnet)),
		);
	const isToNextHop = ({subnet, via}: SubnetRoute): boolean =>
		nodes.some(node => {
			const own = addressesOfNode(node);
			return own.includes(via) && own.some(held => subnet === `${held}/${addressBits(held)}`);
		});
	const nextHops = new Set(
		nodes.flatMap(node => [
			...node.interfaces.map(({gateway}) => gateway),
			// A machine takes packets for its own addresses without forwarding them.
			...routesOf(node).flatMap(({value}) => (isToNextHop(value) ? [] : value.via)),
		]),
	);
	return node => {
		const routes = routesOf(node);
		const [first] = routes;
		if (first !== undefined)
			comment(notes, ['servers', node.name, 'routes'], formatOrigin(first.from));
		const all = [
			...routes.map(({value}) => value),
			...(node.providerRoutes ?? []),
			...(node.assumedRoutes ?? []),
		];
		return {
			...(addressesOfNode(node).some(address => nextHops.has(address)) && {forwards: true}),
			...(all.length > 0 && {
				routes: Object.fromEntries(all.map(({subnet, via}) => [subnet, via])),
			}),
		};
	};
}
