/** Finds the columns that may matter and are not read, so that the guests' owner can tell whether a draft is too small. */
import {compact, uniq} from 'es-toolkit/array';
import {deburr} from 'es-toolkit/string';
import {isKnownHeading} from './columns.ts';
import type {GuestTable} from './guest-table.ts';

/** A heading with a word for memory or disks, or with a unit. */
const SIZE_HEADING =
	/dis[ck]|disque|drive|storage|volume|capacity|size|space|mem|speicher|platte|(?<![a-z])(?:v?ram|hdd?|ssd|nvme|data)(?![a-z])|(?<![a-z])[kmgt]i?b(?![a-z])/i;

const FIGURE = /^[0.,]*[1-9][\d.,' +/]*$/;

const FIGURE_WITH_UNIT = /^[0.,]*[1-9][\d.,' x×]*(?:[kmgt]i?[bo]|[gt])\b/i;

/** Returns a label for each column that looks like a size and is not read, and for each hidden one that would be read. */
export function listUnreadColumns({head, rows, columns}: GuestTable): readonly string[] {
	const {name, memory, startupMemory, cores, disk} = columns;
	const read = new Set(compact([name, memory, startupMemory, cores, disk]).map(at => at.heading));
	const width = Math.max(0, ...new Set(rows.map(({cells}) => cells.length)));
	const shown = Array.from({length: width}, (_, index) => {
		const heading = head.cells[index] ?? '';
		const cells = rows.map(row => row.cells[index] ?? '');
		if (read.has(heading) || !looksLikeSize(heading, cells)) return [];
		return heading === '' ? `column ${index + 1}` : `\`${heading}\``;
	});
	const hidden = (head.hiddenCells ?? []).flatMap((heading, index) => {
		const cells = rows.map(row => row.hiddenCells?.[index] ?? '');
		return isKnownHeading(heading) || looksLikeSize(heading, cells)
			? `\`${heading}\` (hidden)`
			: [];
	});
	return uniq([...shown.flat(), ...hidden]);
}

/** Small numbers under `Disks` count them. */
function looksLikeSize(heading: string, cells: readonly string[]): boolean {
	if (/^disks$/i.test(heading) && cells.every(cell => /^\d?\d?$/.test(cell))) return false;
	// `MemoryGB` has two words.
	const isNamed = SIZE_HEADING.test(deburr(heading).replaceAll(/(?<=[a-z]{2})(?=[A-Z])/g, ' '));
	return cells.some(cell => FIGURE_WITH_UNIT.test(cell) || (isNamed && FIGURE.test(cell)));
}

const DISK_HEADING = /dis[ck]|disque|drive|storage|volume|platte|hdd|ssd|nvme|dat(?:a|en)\b/i;

/** Marks a heading whose figures are part of a disk, or are no size of one. */
const NO_FURTHER_DISK = /use|free|frei|belegt|read|write|iops|%|#|count|backup|hidden/i;

/** Returns those of the `unread` columns that may be further disks of the guests. A column of totals has them all. */
export const listFurtherDisks = (
	{columns: {disk}}: GuestTable,
	unread: readonly string[],
): readonly string[] =>
	/total|provisioned/i.test(disk?.heading ?? '')
		? []
		: unread.filter(label => DISK_HEADING.test(label) && !NO_FURTHER_DISK.test(label));
