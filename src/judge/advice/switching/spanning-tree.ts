import type {DesignSpec, InterfaceSpec} from '../../../model/design/design.types.ts';
import {lacpModeOf} from '../../../model/network/bond-modes.ts';
import {broadcastLoops} from '../../../model/network/queries/path.ts';
import {enableSpanningTree} from '../cabling/_cabling.ts';
import type {Repair, RepairKind} from '../_change.ts';
import {formatNamesBriefly} from '../_repair.ts';

/** Enables RSTP where nothing breaks a loop, and in place of STP, which needs 30 to 50 s to switch to another path. */
export const spanningTreeRepair: RepairKind = ({spec, network}, {cause}) => {
	const isLoop = cause === 'cluster-forms' || cause === 'broadcast-loops';
	const loops: readonly string[] = broadcastLoops(network);
	const devices = Object.keys({...spec.switches, ...spec.servers});
	const names = devices.filter(name =>
		[spec.switches?.[name] ?? [], bridgesOf(spec, name)]
			.flat()
			.some(
				({spanningTree: tree}) =>
					(tree === 'stp' && !isLoop) || (tree !== 'rstp' && loops.includes(name)),
			),
	);
	const unmanaged = names.filter(name => spec.switches?.[name]?.kind === 'unmanaged');
	const change = (draft: DesignSpec): void => {
		for (const name of names) {
			const settings = draft.switches?.[name];
			if (settings !== undefined) {
				delete settings.kind;
				settings.spanningTree = 'rstp';
			}
			runOnBridges(draft, name, 'rstp');
			enableSpanningTree(draft, name);
		}
	};
	const managed =
		unmanaged.length === 0 ? '' : `; ${formatNamesBriefly(unmanaged)} must be managed for that`;
	const title = `Enable RSTP on ${formatNamesBriefly(names)}${managed}.`;
	// Open vSwitch runs no spanning tree on a bond, so a loop of servers' bonds needs Linux bridges.
	const servers = loops.filter(name => bridgesOf(spec, name).length > 0);
	const hasBonds = servers.some(name =>
		bridgesOf(spec, name).some(bridge => bondsOf(spec, name, bridge).length > 0),
	);
	const withStp: Repair = {
		id: 'spanning-tree:stp',
		title: `Run the bridges of ${formatNamesBriefly(servers)} in Linux with STP, which also blocks bonds.`,
		weakens: 'STP takes 30 to 50 s to switch to another path.',
		change: draft => servers.forEach(name => runOnBridges(draft, name, 'stp')),
	};
	return [
		...(names.length === 0 ? [] : [{id: 'spanning-tree', title, change}]),
		...(hasBonds ? [withStp] : []),
	];
};

/** Linux bridges speak only STP by themselves, so RSTP means Open vSwitch. The bridge's LACP bonds move with it. */
function runOnBridges(draft: DesignSpec, server: string, protocol: 'stp' | 'rstp'): void {
	const isOvs = protocol === 'rstp';
	for (const bridge of bridgesOf(draft, server)) {
		bridge.spanningTree = protocol;
		bridge.implementation = isOvs ? 'openvswitch' : 'linux-bridge';
		for (const bond of bondsOf(draft, server, bridge)) {
			if (bond.mode === lacpModeOf({isOvs: !isOvs})) {
				bond.mode = lacpModeOf({isOvs});
			}
		}
	}
}

/** Returns the bridges of a server that can close a loop, because they have several ports. */
const bridgesOf = ({servers}: DesignSpec, server: string): readonly InterfaceSpec[] =>
	Object.values(servers[server]?.interfaces ?? {}).filter(
		({kind, ports = []}) => kind === 'bridge' && ports.length > 1,
	);

const bondsOf = ({servers}: DesignSpec, server: string, {ports = []}: InterfaceSpec) =>
	ports
		.flatMap(port => servers[server]?.interfaces[port] ?? [])
		.filter(({kind}) => kind === 'bond');
