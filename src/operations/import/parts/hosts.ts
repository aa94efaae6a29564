/** What the nodes' names mean, as each node's own hosts file says. */
import type {DesignSpec} from '../../../model/design/design.types.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import {noteSerious, type Notes} from '../../../model/draft/import-notes.ts';

export function importHosts(
	nodes: readonly ImportedNode[],
	notes: Notes,
): Pick<DesignSpec, 'hosts'> {
	return {hosts: Object.fromEntries(nodes.flatMap(node => entryOf(node, nodes, notes)))};
}

type HostSpec = NonNullable<DesignSpec['hosts']>[string];

function entryOf(
	{name, interfaces}: ImportedNode,
	nodes: readonly ImportedNode[],
	notes: Notes,
): readonly (readonly [string, HostSpec])[] {
	const entries = nodes.flatMap(({name: at, facts}) => {
		const line = facts?.hosts.find(({value}) => value.names.includes(name));
		return line === undefined ? [] : [{at, address: line.value.address, from: line.from}];
	});
	// A loopback address is one that only the machine itself can mean: the others find its name elsewhere.
	const firstAddress = interfaces.find(iface => iface.addresses.length > 0)?.addresses[0];
	const address =
		mostCommon(entries.map(entry => entry.address).filter(text => !isLoopback(text))) ??
		(entries.length === 0 ? undefined : firstAddress?.split('/')[0]);
	if (address === undefined) {
		return [];
	}
	const others = entries.filter(entry => entry.address !== address);
	for (const other of others) {
		noteSerious(
			notes,
			isLoopback(other.address)
				? `${other.at}: the name ${name} means ${other.address}, a loopback address. Proxmox VE needs the node’s real address there.`
				: `The name ${name} means ${address}, but ${other.address} on ${other.at}.`,
			other.from,
		);
	}
	const except = Object.fromEntries(others.map(entry => [entry.at, entry.address]));
	return [[name, {address, ...(others.length > 0 && {except})}]];
}

const isLoopback = (address: string): boolean => address.startsWith('127.') || address === '::1';

function mostCommon(values: readonly string[]): string | undefined {
	const countOf = (value: string): number => values.filter(other => other === value).length;
	return values.toSorted((a, b) => countOf(b) - countOf(a))[0];
}
