/** `Map.groupBy`, which Node.js 20 lacks. Groups keep the order of the input, which those of es-toolkit do not for a name such as `101`. */
export function groupBy<Item, Key>(
	items: Iterable<Item>,
	keyOf: (item: Item) => Key,
): Map<Key, [Item, ...Item[]]> {
	const groups = new Map<Key, [Item, ...Item[]]>();
	for (const item of items) {
		const key = keyOf(item);
		const group = groups.get(key);
		if (group === undefined) {
			groups.set(key, [item]);
		} else {
			group.push(item);
		}
	}
	return groups;
}

/** Like `groupBy`, where the keys are not needed. */
export const groupsOf = <Item>(
	items: readonly Item[],
	keyOf: (item: Item) => unknown,
): [Item, ...Item[]][] => [...groupBy(items, keyOf).values()];
