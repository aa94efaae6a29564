import type {StoryLine} from './line.types.ts';

/** Up to this many similar sentences in a row are shown one by one. */
const UNFOLDED_MAX = 3;

/** Folds a longer row of sentences that differ only in a name into one, which gets the time of the last. */
export function foldLines(lines: readonly StoryLine[]): readonly StoryLine[] {
	const rows: [StoryLine, ...StoryLine[]][] = [];
	for (const line of lines) {
		const row = rows.at(-1);
		if (line.many !== undefined && row?.[0].many === line.many) {
			row.push(line);
		} else {
			rows.push([line]);
		}
	}
	return rows.flatMap(row => {
		const [first] = row;
		const {atMs} = row.at(-1) ?? first;
		return row.length > UNFOLDED_MAX
			? {...first, atMs, text: `${row.length} ${first.many ?? ''}`}
			: row;
	});
}
