/** Names that are too long for their boxes, cut so that they still differ. */

/** `room1-s…ch1` and `room1-s…ch2`. Names of devices and guests are ASCII. */
export function shortNames(
	names: readonly string[],
	charactersMax: number,
): (name: string) => string {
	const kept = Math.max(2, charactersMax - 1);
	const cutAt =
		(head: number) =>
		(name: string): string =>
			name.length <= charactersMax
				? name
				: `${name.slice(0, head)}…${name.slice(name.length - (kept - head))}`;
	const middle = Math.ceil(kept / 2);
	const cuts = Array.from({length: kept + 1}, (_, head) => head)
		.sort((a, b) => Math.abs(a - middle) - Math.abs(b - middle))
		.map(cutAt);
	const distinct = new Set(names).size;
	return (
		cuts.find(cut => new Set(names.map(cut)).size === distinct) ??
		(name => aroundDifference(name, names, charactersMax))
	);
}

/** Where the names differ in their middle: the pieces between hyphens that not all of them have. */
function aroundDifference(name: string, names: readonly string[], charactersMax: number): string {
	if (name.length <= charactersMax) {
		return name;
	}
	const long = names.filter(({length}) => length > charactersMax).map(other => other.split('-'));
	const pieces = name.split('-').filter(piece => !long.every(other => other.includes(piece)));
	const short = pieces
		.map(piece => (piece.length > 5 ? `${piece.slice(0, 2)}${piece.slice(-3)}` : piece))
		.join('…');
	return `…${short.slice(-(charactersMax - 1))}`;
}
