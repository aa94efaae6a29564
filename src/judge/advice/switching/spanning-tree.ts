import type {DesignSpec} from '../../../model/design/design.types.ts';
import {broadcastLoops} from '../../../model/network/queries/path.ts';
import {enableSpanningTree} from '../cabling/_cabling.ts';
import type {RepairKind} from '../_change.ts';
import {formatNamesBriefly, defineRepair} from '../_repair.ts';

/** Enables RSTP where nothing breaks a loop, and in place of STP, which needs 30 to 50 s to switch to another path. */
export const spanningTreeRepair: RepairKind = {
	id: 'spanning-tree',
	propose({spec, network}, {cause}) {
		const isLoop = cause === 'cluster-forms' || cause === 'broadcast-loops';
		const loops: readonly string[] = broadcastLoops(network);
		const names = Object.keys({...spec.switches, ...spec.servers}).filter(name =>
			bridgesOf(spec, name).some(
				({spanningTree: tree}) =>
					(tree === 'stp' && !isLoop) || (tree !== 'rstp' && loops.includes(name)),
			),
		);
		const unmanaged = names.filter(name => spec.switches?.[name]?.kind === 'unmanaged');
		const change = (draft: DesignSpec): void => {
			for (const name of names) {
				delete draft.switches?.[name]?.kind;
				for (const bridge of bridgesOf(draft, name)) {
					bridge.spanningTree = 'rstp';
					// Linux bridges speak only the old protocol by themselves.
					if ('ports' in bridge) {
						bridge.implementation = 'openvswitch';
					}
				}
				enableSpanningTree(draft, name);
			}
		};
		const managed =
			unmanaged.length === 0 ? '' : `; ${formatNamesBriefly(unmanaged)} must be managed for that`;
		const title = `Enable RSTP on ${formatNamesBriefly(names)}${managed}.`;
		return names.length === 0 ? [] : [defineRepair({id: 'spanning-tree', title, change})];
	},
};

/** Returns the settings of what can close a loop on a device: the switch itself, or a server's bridges with several ports. */
function bridgesOf({switches, servers}: DesignSpec, name: string) {
	const interfaces = Object.values(servers[name]?.interfaces ?? {});
	const bridges = interfaces.filter(({kind, ports = []}) => kind === 'bridge' && ports.length > 1);
	return [...(switches?.[name] === undefined ? [] : [switches[name]]), ...bridges];
}
