/** A cloud's private network is routed: each server has a /32, and a route to the whole network through the provider's router. */
import {isOnLink, isSingle, prefixOf, withPrefixLength} from '../addresses.ts';
import type {Interface} from '../facts.types.ts';
import {hasGateway, isCard, mtuOf} from '../formats/_interface.ts';
import type {SubnetRoute} from '../routing.types.ts';
import type {ImportedNode} from './cluster.types.ts';
import {addressesOfNode, interfaceOn, mapInterfaces} from './stack.ts';

/** Gives each machine its routes of that kind. One without files is taken to be attached like the others. */
export function withProviderRoutes(nodes: readonly ImportedNode[]): readonly ImportedNode[] {
	const owned = new Set(nodes.flatMap(addressesOfNode));
	const writtenOn = (node: ImportedNode): readonly SubnetRoute[] =>
		node.facts.subnetRoutes
			.filter(({via}) => !owned.has(via) && interfaceOn(node, via) === undefined)
			.filter(route => node.interfaces.some(iface => isSingleIn(route, iface)));
	const all = nodes.flatMap(writtenOn);
	return nodes.map(given => {
		const node = given.isAssumed ? attachedLike(all, given) : given;
		const routes = given.isAssumed ? all : writtenOn(given);
		const providerRoutes = node.interfaces.flatMap(iface => {
			const route = routes.find(candidate => isSingleIn(candidate, iface));
			return route === undefined ? [] : {...route, nic: iface.name, mtu: mtuOf(iface)};
		});
		return providerRoutes.length === 0 ? given : {...node, providerRoutes};
	});
}

const isSingleIn = ({subnet}: SubnetRoute, iface: Interface): boolean =>
	isCard(iface) &&
	!hasGateway(iface) &&
	prefixOf(subnet) > 0 &&
	iface.addresses.some(held => isSingle(held) && isOnLink(held, subnet));

function attachedLike(routes: readonly SubnetRoute[], node: ImportedNode): ImportedNode {
	const isInside = (held: string): boolean => routes.some(({subnet}) => isOnLink(held, subnet));
	return mapInterfaces(node, iface =>
		iface.addresses.length > 0 && iface.addresses.every(isInside)
			? {
					...iface,
					gateway: null,
					addresses: iface.addresses.map(held => withPrefixLength(held)),
				}
			: iface,
	);
}
