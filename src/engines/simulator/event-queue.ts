/**
 * A binary heap of things to do, by time and then by the order in which they were added, so that equal times never
 * depend on the heap's shape. Times live in a typed array beside the items: comparing them allocates nothing.
 *
 * Most events cause one that is due before all the timers. So the top stays empty after a `pop`, for the next `push` to fill.
 * Items that are pushed in a row for the same time, such as the copies of a broadcast, are linked and share one place in the heap.
 */
import {bug} from '../../core/errors.ts';

export type EventQueue<Item> = {
	/** Among items of the same time, those without a `rank` come first, and then the others by rank. The order of adding breaks ties. */
	readonly push: (atMs: number, item: Item, rank?: number) => void;
	/** The number of items that wait. */
	readonly size: () => number;
	/** The earliest time; Infinity when empty. */
	readonly peekMs: () => number;
	/** Takes the earliest item; the queue must not be empty. */
	readonly pop: () => Item;
	/** All items with their times, earliest first and in their order; the queue is empty afterwards. */
	readonly drain: () => Drained<Item>[];
};

type Drained<Item> = {
	readonly atMs: number;
	readonly item: Item;
	readonly rank: number | undefined;
};

const FIRST_CAPACITY = 256;

/** Each rank has its own range of order numbers, which is larger than the number of events in any run. */
const ORDERS_PER_RANK = 2 ** 32;

type Linked<Item> = {readonly item: Item; next: Linked<Item> | null};

export function createEventQueue<Item>(): EventQueue<Item> {
	const heap: Heap<Linked<Item>> = {
		times: new Float64Array(FIRST_CAPACITY),
		orders: new Float64Array(FIRST_CAPACITY),
		items: [],
		size: 0,
		isTopEmpty: false,
	};
	let nextOrder = 0;
	let count = 0;
	/** The last item that was pushed without a rank, for as long as it waits. */
	const last = {linked: null as Linked<Item> | null, atMs: NaN};
	const pop = (): Item => {
		fillTop(heap);
		const first = heap.items[0] ?? bug('Nothing is left to do');
		if (first.next === null) {
			heap.isTopEmpty = true;
		} else {
			heap.items[0] = first.next;
		}
		if (first === last.linked) {
			last.linked = null;
		}
		count -= 1;
		return first.item;
	};
	return {
		push: (atMs, item, rank) => {
			const linked = {item, next: null};
			if (rank === undefined && atMs === last.atMs && last.linked !== null) {
				last.linked.next = linked;
			} else {
				const order = rank === undefined ? nextOrder : (rank + 1) * ORDERS_PER_RANK + nextOrder;
				const place = heap.isTopEmpty
					? placeFromTop(heap, atMs, order)
					: placeFromBelow(heap, atMs, order);
				heap.items[place] = linked;
			}
			last.linked = rank === undefined ? linked : null;
			last.atMs = atMs;
			nextOrder += 1;
			count += 1;
		},
		size: () => count,
		peekMs: () => {
			fillTop(heap);
			return heap.size > 0 ? (heap.times[0] ?? Infinity) : Infinity;
		},
		pop,
		drain: () => {
			const all: Drained<Item>[] = [];
			while (count > 0) {
				fillTop(heap);
				const order = heap.orders[0] ?? 0;
				const rank = order >= ORDERS_PER_RANK ? Math.floor(order / ORDERS_PER_RANK) - 1 : undefined;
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
	/** Places in use, an empty top among them. */
	size: number;
	isTopEmpty: boolean;
};

/** Sifts a new entry up from the end of the heap. Writes its time and order, and returns the index at which the caller puts the item. */
function placeFromBelow<Item>(heap: Heap<Item>, atMs: number, order: number): number {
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

/** Like `placeFromBelow`, but sifts the entry down from the empty top. */
function placeFromTop<Item>(heap: Heap<Item>, atMs: number, order: number): number {
	const {times, orders, items, size} = heap;
	let hole = 0;
	for (let child = 1; child < size; child = 2 * hole + 1) {
		if (child + 1 < size && isEarlier(heap, child + 1, child)) {
			child += 1;
		}
		const childMs = times[child] ?? 0;
		const childOrder = orders[child] ?? 0;
		if (atMs < childMs || (atMs === childMs && order < childOrder)) {
			break;
		}
		times[hole] = childMs;
		orders[hole] = childOrder;
		items[hole] = items[child];
		hole = child;
	}
	times[hole] = atMs;
	orders[hole] = order;
	heap.isTopEmpty = false;
	return hole;
}

/** If the top is still empty after a `pop`, sifts the last item down from there. */
function fillTop<Item>(heap: Heap<Item>): void {
	if (heap.isTopEmpty) {
		heap.size -= 1;
		const {times, orders, items, size: last} = heap;
		items[placeFromTop(heap, times[last] ?? 0, orders[last] ?? 0)] = items[last];
		items[last] = undefined;
	}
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
