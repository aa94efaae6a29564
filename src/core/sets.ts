/** Lists taken as sets. A result keeps the order of the first list, and only `unique` drops what that list has twice. */

export const unique = <Item>(items: Iterable<Item>): Item[] => [...new Set(items)];

export const without = <Item extends Other, Other>(
	items: readonly Item[],
	unwanted: readonly Other[],
): Item[] => items.filter(item => !unwanted.includes(item));

export const intersection = <Item extends Other, Other>(
	items: readonly Item[],
	others: readonly Other[],
): Item[] => items.filter(item => others.includes(item));

export const intersects = <Item>(
	items: readonly NoInfer<Item>[],
	others: readonly Item[],
): boolean => items.some(item => others.includes(item));

export const isSubset = <Item>(part: readonly NoInfer<Item>[], whole: readonly Item[]): boolean =>
	part.every(item => whole.includes(item));
