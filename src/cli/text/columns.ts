import {maxOf} from '../../core/lists.ts';

/** Rows as text in columns that are as wide as their widest cell. */
export function columns(rows: readonly (readonly string[])[]): string {
	const count = maxOf(
		rows.map(row => row.length),
		0,
	);
	const widths = Array.from({length: count}, (_, index) =>
		maxOf(rows.map(row => row[index]?.length ?? 0)),
	);
	return rows
		.map(row =>
			row
				.map((cell, index) => cell.padEnd(widths[index] ?? 0))
				.join('  ')
				.trimEnd(),
		)
		.join('\n');
}
