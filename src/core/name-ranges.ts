/** Sorts and abbreviates numbered names. */

/** Compares names so that `node2` comes before `node10`, in every locale. */
export function naturalOrder(first: string, second: string): number {
	const [a, b] = [padded(first), padded(second)];
	return a < b ? -1 : Number(a > b);
}

const padded = (name: string): string => name.replace(/\d+/g, digits => digits.padStart(12, '0'));

/** Sorts names, and folds three or more consecutive ones into a range such as `node1 to node4`. */
export function nameRanges(names: readonly string[]): readonly string[] {
	const runs: string[][] = [];
	for (const name of names.toSorted(naturalOrder)) {
		const run = runs.at(-1);
		if (run !== undefined && padded(successor(run.at(-1) ?? '')) === padded(name)) {
			run.push(name);
		} else {
			runs.push([name]);
		}
	}
	return runs.flatMap(run => (run.length < 3 ? run : `${run[0] ?? ''} to ${run.at(-1) ?? ''}`));
}

const successor = (name: string): string =>
	name.replace(/\d+(?=\D*$)/, digits => String(Number(digits) + 1));
