/** Who is the root, which port leads there, and what every other port is for. */
import type {Bridge, SpanningTreePort, Vector} from './bridge-state.ts';

export function findRoot(bridge: Bridge): Pick<Bridge, 'root' | 'rootCost' | 'rootPort'> {
	let bestVector: readonly number[] = [bridge.id, 0, bridge.id, 0, 0];
	let rootPort: SpanningTreePort | null = null;
	for (const port of bridge.ports) {
		if (port.heard === null) {
			continue;
		}
		const [root, cost, sender, senderPort] = port.heard;
		const vector = [root, cost + port.cost, sender, senderPort, port.number];
		// The bridge's own message, heard again on another port, is no path to the root.
		if (sender !== bridge.id && compareNews(vector, bestVector) < 0) {
			bestVector = vector;
			rootPort = port;
		}
	}
	const [root = bridge.id, rootCost = 0] = bestVector;
	return {root, rootCost, rootPort};
}

export function spanningTreeRoleOf(
	bridge: Bridge,
	port: SpanningTreePort,
): SpanningTreePort['role'] {
	if (!port.linked) {
		return 'disabled';
	}
	if (bridge.rootPort === port) {
		return 'root';
	}
	const isBest = port.heard === null || compareNews(ownVector(bridge, port), port.heard) < 0;
	return isBest ? 'designated' : 'alternate';
}

/** What the bridge says at this port. */
export function ownVector({id, root, rootCost}: Bridge, {number}: SpanningTreePort): Vector {
	return [root, rootCost, id, number];
}

/** Compares two priority vectors field by field. The result is negative if `a` is the better one. */
export function compareNews(a: readonly number[], b: readonly number[]): number {
	for (let index = 0; index < a.length; index += 1) {
		const difference = (a[index] ?? 0) - (b[index] ?? 0);
		if (difference !== 0) {
			return difference;
		}
	}
	return 0;
}
