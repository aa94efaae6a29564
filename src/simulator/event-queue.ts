/**
 * A binary heap of things to do, by time and then by the order in which they were added, so that equal times never
 * depend on the heap's shape. Times live in a typed array beside the items: comparing them allocates nothing.
 */
export type EventQueue<Item> = {
	/** `rank`: after all that comes at the same time without one, whenever that is added, and in the order of the ranks. */
	readonly push: (atMs: number, item: Item, rank?: number) => void;
	/** The earliest time; Infinity when empty. */
	readonly peekMs: () => number;
	/** Takes the earliest item; the queue must not be empty. */
	readonly pop: () => Item;
	readonly size: () => number;
	/** All items with their times, earliest first and in their order; the queue is empty afterwards. */
	readonly drain: () => Drained<Item>[];
};

type Drained<Item> = {
	readonly atMs: number;
	readonly item: Item;
	readonly rank: number | undefined;
};

const FIRST_CAPACITY = 256;

/** The order of rank 0: more than any queue ever holds. */
const FIRST_RANKED = 2 ** 52;

export function createEventQueue<Item>(): EventQueue<Item> {
	const heap: Heap<Item> = {
		times: new Float64Array(FIRST_CAPACITY),
		orders: new Float64Array(FIRST_CAPACITY),
		items: [],
		size: 0,
	};
	let nextOrder = 0;
	const pop = (): Item => {
		const item = heap.items[0];
		if (heap.size === 0 || item === undefined) {
			throw new Error('Nothing is left to do');
		}
		removeTop(heap);
		return item;
	};
	return {
		push: (atMs, item, rank) => {
			const place = makeRoom(heap, atMs, rank === undefined ? nextOrder : FIRST_RANKED + rank);
			heap.items[place] = item;
			nextOrder += 1;
		},
		peekMs: () => (heap.size > 0 ? (heap.times[0] ?? Infinity) : Infinity),
		pop,
		size: () => heap.size,
		drain: () => {
			const all: Drained<Item>[] = [];
			while (heap.size > 0) {
				const [order = 0] = heap.orders;
				const rank = order >= FIRST_RANKED ? order - FIRST_RANKED : undefined;
				all.push({atMs: heap.times[0] ?? Infinity, rank, item: pop()});
			}
			return all;
		},
	};
}

type Heap<Item> = {
	times: Float64Array;
	orders: Float64Array;
	readonly items: (Item | undefined)[];
	size: number;
};

/** Gives the place for the item. */
function makeRoom<Item>(heap: Heap<Item>, atMs: number, order: number): number {
	if (heap.size === heap.times.length) {
		heap.times = grown(heap.times);
		heap.orders = grown(heap.orders);
	}
	const {times, orders, items} = heap;
	let index = heap.size;
	heap.size += 1;
	while (index > 0) {
		const parent = (index - 1) >> 1;
		const parentMs = times[parent] ?? 0;
		const parentOrder = orders[parent] ?? 0;
		if (atMs > parentMs || (atMs === parentMs && order >= parentOrder)) {
			break;
		}
		times[index] = parentMs;
		orders[index] = parentOrder;
		items[index] = items[parent];
		index = parent;
	}
	times[index] = atMs;
	orders[index] = order;
	return index;
}

/** Fills the hole at the top from below, until what was last fits into it. */
function removeTop<Item>(heap: Heap<Item>): void {
	const {times, orders, items} = heap;
	const last = heap.size - 1;
	heap.size = last;
	for (let hole = 0; hole !== last;) {
		let next = 2 * hole + 1;
		if (next + 1 < last && isEarlier(heap, next + 1, next)) {
			next += 1;
		}
		if (next >= last || isEarlier(heap, last, next)) {
			next = last;
		}
		times[hole] = times[next] ?? 0;
		orders[hole] = orders[next] ?? 0;
		items[hole] = items[next];
		hole = next;
	}
	items[last] = undefined;
}

function isEarlier<Item>({times, orders}: Heap<Item>, a: number, b: number): boolean {
	const aMs = times[a] ?? 0;
	const bMs = times[b] ?? 0;
	return aMs < bMs || (aMs === bMs && (orders[a] ?? 0) < (orders[b] ?? 0));
}

function grown(array: Float64Array): Float64Array {
	const twice = new Float64Array(array.length * 2);
	twice.set(array);
	return twice;
}
