/** Look-ups in lists that are in the order of time. */

/** Where the first item at or after a time stands in a list that is in the order of time. */
export function indexAt(list: readonly {readonly atMs: number}[], atMs: number): number {
	let [low, high] = [0, list.length];
	while (low < high) {
		const middle = (low + high) >> 1;
		[low, high] = (list[middle]?.atMs ?? 0) < atMs ? [middle + 1, high] : [low, middle];
	}
	return low;
}

/** Returns the items from `fromMs` to `toMs`, including both ends. */
export const itemsBetween = <Item extends {readonly atMs: number}>(
	list: readonly Item[],
	fromMs: number,
	toMs: number,
): readonly Item[] => list.slice(indexAt(list, fromMs), indexAt(list, toMs + 0.01));
