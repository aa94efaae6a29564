/** Sets of node ids as ascending arrays that are never changed, so that they can be shared and compared cheaply. */
export type NodeSet = readonly number[];

export const NO_NODES: NodeSet = [];

export function nodeSetUnion(a: NodeSet, b: NodeSet): NodeSet {
	if (isSubset(b, a)) {
		return a;
	}
	const merged = a.slice();
	for (const node of b) {
		if (!merged.includes(node)) {
			let place = merged.length;
			for (; place > 0 && (merged[place - 1] ?? 0) > node; place -= 1) {
				merged[place] = merged[place - 1] ?? 0;
			}
			merged[place] = node;
		}
	}
	return merged;
}

export function without(a: NodeSet, b: NodeSet): NodeSet {
	return b.length === 0 ? a : a.filter(node => !b.includes(node));
}

const lowest = (nodes: NodeSet): number => nodes[0] ?? 0;
const highest = (nodes: NodeSet): number => nodes.at(-1) ?? 0;

/** Whether the ids are consecutive, as those of a whole cluster usually are. */
const hasNoGaps = (nodes: NodeSet): boolean => highest(nodes) - lowest(nodes) === nodes.length - 1;

/** Walks through both once: large clusters compare their lists tens of thousands of times a second. */
export function isSubset(a: NodeSet, b: NodeSet): boolean {
	if (a === b || a.length > b.length) {
		return a === b;
	}
	if (a.length > 0 && hasNoGaps(b)) {
		return lowest(a) >= lowest(b) && highest(a) <= highest(b);
	}
	let place = 0;
	for (const node of a) {
		while (place < b.length && (b[place] ?? 0) < node) {
			place += 1;
		}
		if (b[place] !== node) {
			return false;
		}
		place += 1;
	}
	return true;
}

export function sameNodes(a: NodeSet, b: NodeSet): boolean {
	if (a === b) {
		return true;
	}
	if (a.length !== b.length) {
		return false;
	}
	if (a.length > 0 && hasNoGaps(a)) {
		return lowest(a) === lowest(b) && highest(a) === highest(b);
	}
	for (let place = 0; place < a.length; place += 1) {
		if (a[place] !== b[place]) {
			return false;
		}
	}
	return true;
}
