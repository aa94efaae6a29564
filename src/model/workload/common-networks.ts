/** The networks that several servers have in common, whatever each of them calls its interface. */
import {
	chooseInterfaces,
	type InterfaceChoice,
	interfaceNames,
} from '../network/interface-choice.ts';
import type {Network, PortRef} from '../network/network.types.ts';
import {memberIds, portOf, portRefsOf} from '../network/queries/lookup.ts';
import {subnetOf} from '../network/subnet.ts';
import {portRole} from './roles.ts';

export type CommonNetwork = {
	/** The interface of each server. */
	readonly ends: readonly PortRef[];
	readonly over: InterfaceChoice;
	/** The names of the interfaces, for ids and sentences. */
	readonly name: string;
};

/** Returns what an interface has in common with its counterparts on other servers, or `null` if it lacks that. */
type Trait = (end: PortRef) => unknown;

/**
 * Lists the networks in which each of these servers has an address, by default each node. A subnet makes a network. Between sites
 * or at a hoster, where each server has a subnet of its own, the interfaces' name, their use or their gateway does.
 */
export function listCommonNetworks(
	network: Network,
	servers = memberIds(network),
): readonly CommonNetwork[] {
	const addressesOf = (end: PortRef) => portOf(network, end).addresses;
	return matchInterfaces(
		servers.map(device => portRefsOf(network, device).filter(end => addressesOf(end).length > 0)),
		[
			end => addressesOf(end).map(subnetOf)[0],
			({port}) => port,
			end => portRole(network, end),
			end => portOf(network, end).gateway !== null || null,
		],
	);
}

/**
 * Takes a list of interfaces for each server. Gives each interface of the first server a counterpart on every other, by the
 * first trait for which all have one. Of several, that with the same name is taken. No interface is in two networks.
 */
export function matchInterfaces(
	[first = [], ...others]: readonly (readonly PortRef[])[],
	traits: readonly Trait[],
): readonly CommonNetwork[] {
	const matched = new Map<PortRef, readonly PortRef[]>();
	const taken = new Set<PortRef>();
	for (const traitOf of traits) {
		for (const end of first.filter(own => !taken.has(own) && traitOf(own) !== null)) {
			const counterparts = others.flatMap(ports => {
				const alike = ports.filter(other => !taken.has(other) && traitOf(other) === traitOf(end));
				return alike.find(({port}) => port === end.port) ?? alike.slice(0, 1);
			});
			if (counterparts.length === others.length) {
				matched.set(end, [end, ...counterparts]);
				[end, ...counterparts].forEach(port => taken.add(port));
			}
		}
	}
	return first.flatMap(end => {
		const ends = matched.get(end) ?? [];
		const over = chooseInterfaces(ends);
		return ends.length === 0 ? [] : {ends, over, name: interfaceNames(over)};
	});
}
