/** Sorts the rows of a table into running guests and what is left out. */
import {groupBy} from '../../../core/group-by.ts';
import {counted, listed} from '../../../core/text.ts';
import {cellAt, type GuestTable, mistakeAt} from './guest-table.ts';
import type {Row} from './table.types.ts';
import {findTotals} from './totals.ts';

const YES = /^(?:true|yes|y|x|1|wahr|ja|vrai|oui|verdadero|vero|waar|s[ií])$/i;

const NO = /^(?:false|no|n|0|falsch|nein|faux|non|falso|onwaar|nee)$/i;

/** A paused guest still has its memory. */
const ON =
	/^(?:(?:power(?:ed)?|turned)[ _-]?)?(?:on|up)$|^(?:running|started|starting|online|active|paused|prelaunch|an|ein|eingeschaltet|gestartet|aktiv|läuft|wird ausgeführt|allumée?|démarrée?|sous tension|encendid[ao])$/i;

const OFF =
	/^(?:(?:power(?:ed)?|shut|turned)[ _-]?)?(?:off|down)$|^(?:stopped|halted|offline|inactive|suspended|saved|deallocated|aus|(?:aus|ab)geschaltet|gestoppt|gespeichert|inaktiv|arrêtée?|éteinte?|hors tension|apagad[ao])$/i;

/** A name such as `web1 / web2`, `web (x3)` or `3x web`. */
const SEVERAL = /^([^\d ]+)\d+ ?[/,&+] ?\1\d|[ (][x×] ?\d{1,2}\)$|^\d{1,2} ?[x×] /;

/** Why a row is no running guest, with the column and the words that show it. */
const REASONS = [
	// Unless it is told otherwise, `pvesh` lists these among the guests.
	['other resource', 'id', /^\/?(?:node|storage|pool|sdn|network)\//],
	['template', 'template', YES],
	['template', 'state', /^(?:template|vorlage)$/i],
	['SRM placeholder', 'placeholder', YES],
	// vSphere runs these for its own cluster services.
	['vCLS agent', 'name', /^vCLS(?:$|-[\da-f]{8}-| \(\d+\)$)/],
	['stopped guest', 'state', OFF],
	['stopped guest', 'state', NO],
] as const;

/** The rows of running guests under `undefined`, and the others under the word for what they are. */
export type SortedRows = ReadonlyMap<string | undefined, readonly Row[]>;

/** @throws RingproofError (65) for a row that may be something else than one running guest */
export function sortRows(table: GuestTable): SortedRows {
	const reasonOf = (row: Row) =>
		REASONS.find(([, kind, words]) => words.test(cellAt(row, table.columns[kind])))?.[0];
	const rows = table.rows.filter(row => !isSectionHeading(row, table));
	const totals = findTotals({...table, rows}, row => reasonOf(row) === undefined);
	const sorted = groupBy(table.rows, row => {
		if (isSectionHeading(row, table)) return 'section heading';
		return totals.has(row) ? 'total' : reasonOf(row);
	});
	for (const row of sorted.get(undefined) ?? []) requireOneGuest(row, table);
	return sorted;
}

/** A cell that is merged across the table, such as `Production`, stands in all its columns. */
function isSectionHeading(row: Row, {columns}: GuestTable): boolean {
	const name = cellAt(row, columns.name);
	return /\p{L}/u.test(name) && name === cellAt(row, columns.memory);
}

function requireOneGuest(row: Row, table: GuestTable): void {
	const {name, state, count} = table.columns;
	const [stateText, countText] = [cellAt(row, state), cellAt(row, count)];
	if (/^\d+$/.test(countText) && countText !== '1') {
		throw mistakeAt(
			table,
			[row, count],
			[
				`it counts ${countText}, so the row is not one guest.`,
				'Give each guest a row of its own. From RVTools, take the sheet vInfo.',
			],
		);
	}
	if (stateText !== '' && !ON.test(stateText) && !YES.test(stateText)) {
		throw mistakeAt(
			table,
			[row, state],
			[
				`\`${stateText}\` does not say whether the guest runs.`,
				'Write `running` or `stopped`. If the column means something else, give it another heading.',
			],
		);
	}
	if (SEVERAL.test(cellAt(row, name))) {
		throw mistakeAt(
			table,
			[row, name],
			['it names several guests.', 'Give each guest a row of its own.'],
		);
	}
	if (cellAt(row, name) === '') {
		throw mistakeAt(table, [row, name], ['it is empty.', 'Name the guest, or delete the row.']);
	}
}

/** Returns a phrase such as `2 templates (a and b)` for each kind of row that is left out, among those that `matter`. */
export function leftOutPhrases(
	sorted: SortedRows,
	{columns}: GuestTable,
	matters: (row: Row) => boolean,
): readonly string[] {
	const labelOf = (row: Row): string =>
		cellAt(row, columns.name) || cellAt(row, columns.id) || `row ${row.number}`;
	return [...sorted].flatMap(([reason, all]) => {
		const rows = reason === 'total' ? all : all.filter(matters);
		return reason === undefined || rows.length === 0
			? []
			: `${counted(rows.length, reason)} (${listed(rows.map(labelOf))})`;
	});
}
