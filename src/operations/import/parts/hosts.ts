/** What the nodes' names mean, as each node's own hosts file says. */
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {isLoopback} from '../addresses.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import {noteSerious, type Notes} from '../../../model/draft/import-notes.ts';
import {addressesOfNode} from '../cluster/stack.ts';
import {byFrequency} from '../named.ts';
import {recordOf, stated, unlessEmpty} from '../stated.ts';

export function importHosts(
	nodes: readonly ImportedNode[],
	notes: Notes,
): Record<string, HostSpec> {
	return recordOf(nodes, node => [node.name, entryOf(node, nodes, notes)]);
}

type HostSpec = NonNullable<DesignSpec['hosts']>[string];

function entryOf(
	node: ImportedNode,
	nodes: readonly ImportedNode[],
	notes: Notes,
): HostSpec | null {
	const {name} = node;
	const entries = nodes.flatMap(({name: at, facts}) => {
		const line = facts.hosts.find(line => line.names.includes(name));
		return line === undefined ? [] : [{...line, at}];
	});
	// A loopback address is one that only the machine itself can mean: the others find its name elsewhere.
	const [address = addressesOfNode(node)[0]] = byFrequency(
		entries.map(entry => entry.address).filter(text => !isLoopback(text)),
	);
	if (address === undefined || entries.length === 0) return null;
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
	return stated<HostSpec>({
		address,
		except: unlessEmpty(recordOf(others, entry => [entry.at, entry.address])),
	});
}
