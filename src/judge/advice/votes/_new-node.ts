/** Chooses the node whose wiring a new node copies. */
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {writeLine} from '../../../model/edit/cables.ts';
import {addServer} from '../../../model/edit/servers.ts';
import {
	copyOf,
	deviceOfEnd,
	drop,
	isDirect,
	linesAt,
	writtenNodes,
	unlessRefused,
} from '../../../model/edit/spec.ts';
import {addSwitch} from '../../../model/edit/switches.ts';

export function canCopyNode({services: _, ...hardware}: DesignSpec, template: string): boolean {
	return unlessRefused(() => addServer(copyOf(hardware), template)) !== null;
}

/** Returns the last of these nodes whose wiring can be copied. */
export function findNodeToCopy(spec: DesignSpec, servers = writtenNodes(spec)): string | undefined {
	return servers.findLast(server => canCopyNode(spec, server));
}

/** Returns one of these nodes to copy, and any preparation that the copy needs in order to get a switch port. */
export function planNodeCopy(spec: DesignSpec, nodes: readonly string[]) {
	const node = findNodeToCopy(spec, nodes);
	return node === undefined
		? switchBeforeRouter(spec, nodes)
		: {node, preparation: '', prepare: () => undefined};
}

/** Plans a switch between a node and the router that it is plugged into, so that a second node can be connected. */
function switchBeforeRouter(spec: DesignSpec, nodes: readonly string[]) {
	const node = nodes.at(-1) ?? '';
	const [line, ...others] = linesAt(spec, node).filter(candidate => isDirect(spec, candidate));
	const router = line?.ends.map(deviceOfEnd).find(device => !writtenNodes(spec).includes(device));
	if (line === undefined || router === undefined || others.length > 0) {
		return undefined;
	}
	return {
		node,
		preparation: `Put a switch between ${node} and ${router}. `,
		prepare(draft: DesignSpec): void {
			const name = addSwitch(draft, copyOf({site: spec.servers[node]?.site}));
			drop(draft.cables, line.name);
			for (const end of line.ends) {
				writeLine(draft, {ends: [end, name], settings: copyOf(line.settings)});
			}
		},
	};
}
