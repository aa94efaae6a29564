/** The addresses between which the nodes of a DRBD resource connect. */
import type {DrbdResource, EndPair, StackEnd} from '../workload.types.ts';

/** Returns the nodes that all connect to each other on their addresses in `nodes`. */
export const drbdMeshOf = ({nodes, sideConnections}: DrbdResource): readonly StackEnd[] =>
	nodes.filter(end => sideConnections.every(([, outside]) => outside.device !== end.device));

/** Returns the ends of the connection between two nodes, in their order. */
export function connectionOf({sideConnections}: DrbdResource, [end, other]: EndPair): EndPair {
	const joins = ([from, to]: EndPair): boolean =>
		from.device === end.device && to.device === other.device;
	const bothWays = sideConnections.flatMap(([a, b]): EndPair[] => [
		[a, b],
		[b, a],
	]);
	return bothWays.find(joins) ?? [end, other];
}
