/** A cloud's private network is routed: each server has a /32, and a route to the whole network through the provider's router. */
import {addressBits} from '../../../core/address-family.ts';
import {withoutPrefixLength, isOnLink, prefixOf} from '../addresses.ts';
import type {Interface} from '../facts.types.ts';
import type {SubnetRoute} from '../routing.types.ts';
import type {ImportedNode} from './cluster.types.ts';
import {addressesOfNode, interfaceOn} from './stack.ts';

/** Gives each machine its routes of that kind. One without files is taken to be attached like the others. */
export function withProviderRoutes(nodes: readonly ImportedNode[]): readonly ImportedNode[] {
	const owned = new Set(nodes.flatMap(addressesOfNode));
	const writtenOn = (node: ImportedNode): readonly SubnetRoute[] =>
		(node.facts?.subnetRoutes ?? [])
			.map(({value}) => value)
			.filter(({via}) => !owned.has(via) && interfaceOn(node, via) === undefined)
			.filter(route => node.interfaces.some(iface => isSingleIn(route, iface)));
	const all = nodes.flatMap(writtenOn);
	return nodes.map(given => {
		const node = given.isAssumed ? attachedLike(all, given) : given;
		const routes = given.isAssumed ? all : writtenOn(given);
		const providerRoutes = node.interfaces.flatMap(iface => {
			const route = routes.find(candidate => isSingleIn(candidate, iface));
			return route === undefined ? [] : {...route, nic: iface.name, mtu: iface.mtu ?? 1500};
		});
		return providerRoutes.length === 0 ? given : {...node, providerRoutes};
	});
}

const isSingleIn = ({subnet}: SubnetRoute, {kind, gateway, addresses}: Interface): boolean =>
	(kind ?? 'card') === 'card' &&
	gateway === null &&
	prefixOf(subnet) > 0 &&
	addresses.some(
		held => prefixOf(held) === addressBits(held) && isOnLink(withoutPrefixLength(held), subnet),
	);

function attachedLike(routes: readonly SubnetRoute[], node: ImportedNode): ImportedNode {
	const isInside = (held: string): boolean =>
		routes.some(({subnet}) => isOnLink(withoutPrefixLength(held), subnet));
	return {
		...node,
		interfaces: node.interfaces.map(iface =>
			iface.addresses.length > 0 && iface.addresses.every(isInside)
				? {
						...iface,
						gateway: null,
						addresses: iface.addresses.map(
							held => `${withoutPrefixLength(held)}/${addressBits(held)}`,
						),
					}
				: iface,
		),
	};
}
