/**
 * Chooses the tree that tinc's broadcasts take. A connection's weight is the time that its handshake took (tinc 1.0,
 * protocol_auth.c, send_ack), so among connections of similar length the tree is a matter of chance. If it runs through a node
 * that goes silent, the others lose each other's broadcasts until a ping times out.
 *
 * A lucky tree must not pass a test. So of the trees that tinc may have picked, the simulator takes the one that runs through
 * the connections that are failing now.
 */
import type {DeviceId} from '../../../../core/ids.ts';
import {conditionOf} from './condition.ts';
import {treeNeighbours, type TincEdge} from './graph.ts';
import {invalidateTincRoutes} from './send-meta.ts';
import type {Tinc, TincNode} from './tinc.types.ts';
import {devicesOfEnds} from '../../../../model/workload/storage/kind.ts';

/**
 * By how much the handshakes of two equal connections may differ. It is a guess that allows for a busy server; in the lab they
 * take 5 to 7 ms.
 */
const CHANCE_MS = 50;

/** How much lighter an edge counts. The lighter of a connection's two edges decides its place in the tree. */
const HEAD_START_MS = {sound: 0, lossy: CHANCE_MS / 2, silent: CHANCE_MS};

/** Returns a function that lists the neighbours to which a node sends broadcasts now. */
export function createBroadcastTree(tinc: Tinc): (node: TincNode) => readonly DeviceId[] {
	const {world, overlay} = tinc;
	// Loss and a frozen daemon change no other route, but they change this tree.
	world.linkWatchers.add(() => {
		invalidateTincRoutes(tinc);
	});
	const headStarts = new Map<string, number>();
	let {version} = world.fabric;
	const unluckyWeight = (edge: TincEdge): number => {
		const key = `${edge.from} ${edge.to}`;
		const ms = headStarts.get(key) ?? HEAD_START_MS[conditionOf(tinc, edge.from, edge.to)];
		headStarts.set(key, ms);
		return edge.weight - ms;
	};
	return node => {
		if (version !== world.fabric.version) {
			version = world.fabric.version;
			headStarts.clear();
		}
		const neighbours = treeNeighbours(node.graph, node.id, unluckyWeight);
		return devicesOfEnds(overlay.members).filter(to => neighbours.has(to));
	};
}
