/** Finds the row of headings in a table, and the columns of a guest list in it. */
import {deburr} from 'es-toolkit/string';
import {UNIT} from './sizes.ts';
import type {Table} from './table.types.ts';

/**
 * The headings of RVTools, vCenter, PowerCLI, Hyper-V and Proxmox VE, and those that people write. They are compared in lower case, without
 * spaces, punctuation and a unit. The first that a table has counts: `Provisioned` also includes swap files and snapshots.
 */
const HEADINGS = {
	name:
		'(?:vm|guest|virtualmachine)name vms? name virtualmachine guest displayname servername server ' +
		'hostname machine maschine rechner bezeichnung nom nombre',
	memory:
		'(?:configured|allocated|assigned|provisioned|total)?(?:memory|v?ram)(?:size)? maxmem mem ' +
		'memoryassigned memorystartup (?:arbeits|haupt)speicher memoire memoria speicher',
	cores:
		'maxcpu (?:num|numberof|anzahl)?v?cpus?(?:count)? (?:v?cpu)?(?:cores|kerne) processor(?:s|count) prozessoren',
	disk:
		'totaldiskcapacity provisioned(?:space|storage)? (?:total)?(?:disk|storage)(?:size|space|capacity)? ' +
		'maxdisk bootdisk hdd (?:fest)?platten? speicher(?:platz)? disque disco',
	state: 'power(?:state|status|edon)? state (?:betriebs)?zustand status running',
	template: '(?:is)?template vorlage',
	placeholder: 'srmplaceholder',
};

/** The title rows above the headings are not more than this. */
const ROWS_SEARCHED = 50;

export type Column = {
	readonly index: number;
	readonly heading: string;
	/** The unit that the heading states. */
	readonly unit: string | undefined;
};

export type Columns = Partial<Record<keyof typeof HEADINGS, Column>> &
	Record<'name' | 'memory', Column>;

export type GuestTable = Table & {readonly headRow: number; readonly columns: Columns};

/** Returns an empty list if no row has the headings of a name and of memory. */
export function asGuestTable(table: Table): readonly GuestTable[] {
	for (const [headRow, row] of table.rows.slice(0, ROWS_SEARCHED).entries()) {
		const {name, memory, ...others} = columnsIn(row);
		if (name !== undefined && memory !== undefined) {
			return [{...table, headRow, columns: {name, memory, ...others}}];
		}
	}
	return [];
}

const PATTERNS = Object.entries(HEADINGS).flatMap(([kind, headings]) => {
	const unit = kind === 'memory' || kind === 'disk' ? `(${UNIT})?` : '';
	const patterns = headings.split(' ').map(heading => `^${unit}${heading}(?:in)?${unit}$`);
	// Without a unit, `Disks` is their number.
	return [...patterns, ...(kind === 'disk' ? [`^disks(${UNIT})$`] : [])].map(
		pattern => [kind as keyof Columns, new RegExp(pattern)] as const,
	);
});

function columnsIn(row: readonly string[]): Partial<Columns> {
	// RVTools can write its internal names, such as `vInfoMemory`.
	const keys = row.map(cell =>
		deburr(cell)
			.toLowerCase()
			.replaceAll(/^vinfo|[^a-z\d%]/g, ''),
	);
	const columns: Partial<Columns> = {};
	for (const [kind, pattern] of PATTERNS) {
		const index = keys.findIndex(key => pattern.test(key));
		if (index !== -1 && columns[kind] === undefined) {
			const [, before, after] = pattern.exec(keys[index] ?? '') ?? [];
			columns[kind] = {index, heading: row[index] ?? '', unit: after ?? before};
			keys[index] = '';
		}
	}
	return columns;
}
