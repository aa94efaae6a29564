/**
 * The edges that a tinc node knows, its next hops (breadth first), and the connections that its broadcasts use (the minimum
 * spanning tree). An edge counts only if both directions are known.
 *
 * This follows tinc 1.0: graph.c, sssp_bfs and mst_kruskal; edge.c, edge_weight_compare.
 */
import {bug} from '../../../../core/errors.ts';
import type {DeviceId} from '../../../../core/ids.ts';

export type TincEdgeEnds = {readonly from: DeviceId; readonly to: DeviceId};
export type TincEdge = TincEdgeEnds & {readonly weight: number};

export type TincGraph = {
	/** The place of each member when they are sorted by name, as tinc keeps them. */
	readonly places: ReadonlyMap<DeviceId, number>;
	/** A row for each member, with its edges at the places of their other ends. */
	readonly rows: readonly (TincEdge | undefined)[][];
};

export function createGraph(members: readonly DeviceId[]): TincGraph {
	return {
		places: new Map(members.toSorted().map((member, place) => [member, place])),
		rows: members.map(() => members.map(() => undefined)),
	};
}

const placeOf = ({places}: TincGraph, member: DeviceId): number =>
	places.get(member) ?? bug(`${member} is no member of the mesh`);

const rowOf = (graph: TincGraph, member: DeviceId): (TincEdge | undefined)[] =>
	graph.rows[placeOf(graph, member)] ?? [];

export function edgeOf(graph: TincGraph, from: DeviceId, to: DeviceId): TincEdge | undefined {
	return rowOf(graph, from)[placeOf(graph, to)];
}

export function addEdge(graph: TincGraph, edge: TincEdge): void {
	rowOf(graph, edge.from)[placeOf(graph, edge.to)] = edge;
}

export function deleteEdge(graph: TincGraph, {from, to}: TincEdgeEnds): void {
	rowOf(graph, from)[placeOf(graph, to)] = undefined;
}

export function deleteAllEdges({rows}: TincGraph): void {
	for (const row of rows) {
		row.fill(undefined);
	}
}

/** Returns the edges sorted by the names of their ends. */
export function allEdges({rows}: TincGraph): TincEdge[] {
	const edges: TincEdge[] = [];
	for (const row of rows) {
		for (const edge of row) {
			if (edge !== undefined) {
				edges.push(edge);
			}
		}
	}
	return edges;
}

export function hasReverse(graph: TincGraph, {from, to}: TincEdgeEnds): boolean {
	return edgeOf(graph, to, from) !== undefined;
}

/** Returns the next hop to each reachable node, for frames that cannot be sent directly. */
export function nextHops(graph: TincGraph, root: DeviceId): ReadonlyMap<DeviceId, DeviceId> {
	const hops = new Map<DeviceId, DeviceId>();
	const queue = [root];
	for (const here of queue) {
		if (queue.length === graph.rows.length) {
			break;
		}
		for (const edge of rowOf(graph, here)) {
			if (edge !== undefined && edge.to !== root && !hops.has(edge.to) && hasReverse(graph, edge)) {
				hops.set(edge.to, hops.get(here) ?? edge.to);
				queue.push(edge.to);
			}
		}
	}
	return hops;
}

/** Returns the neighbours of `own` in the spanning tree of the nodes that it reaches. Among equal weights, the names decide. */
export function treeNeighbours(
	graph: TincGraph,
	root: DeviceId,
	weightOf: (edge: TincEdge) => number,
): ReadonlySet<DeviceId> {
	const ordered = allEdges(graph)
		.filter(edge => hasReverse(graph, edge))
		.map(edge => ({...edge, weight: weightOf(edge)}))
		.sort((a, b) => a.weight - b.weight);
	const reached = new Set([root]);
	const joins = ({from, to}: TincEdge): boolean => reached.has(from) !== reached.has(to);
	const neighbours = new Set<DeviceId>();
	for (let next = ordered.find(joins); next !== undefined; next = ordered.find(joins)) {
		reached.add(next.from).add(next.to);
		if (next.from === root || next.to === root) {
			neighbours.add(next.from === root ? next.to : next.from);
		}
	}
	return neighbours;
}
