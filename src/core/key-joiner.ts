/** Bounds the memory of a process that sees many designs. */
const KEYS_MAX = 200_000;

/**
 * Joins two names into a map's key, and gives the same string each time. A string that is joined anew is also hashed anew,
 * which costs more than the lookup that it is for.
 */
export function keyJoiner(separator: string): (first: string, second: string | number) => string {
	const known = new Map<string, Map<string | number, string>>();
	let count = 0;
	const add = (first: string, second: string | number): string => {
		count += 1;
		if (count > KEYS_MAX) {
			known.clear();
			count = 0;
		}
		const key = `${first}${separator}${second}`;
		known.set(first, (known.get(first) ?? new Map<string | number, string>()).set(second, key));
		return key;
	};
	return (first, second) => known.get(first)?.get(second) ?? add(first, second);
}
