/** Sorts the rows below a table's headings into guests and what is left out. */
import {groupBy} from '../../../core/group-by.ts';
import {counted, listed} from '../../../core/text.ts';
import type {Column, GuestTable} from './columns.ts';

/** `number` counts from 1, as a spreadsheet does. */
export type Row = {readonly number: number; readonly cells: readonly string[]};

/** The ways to leave a cell empty, and the lines around a table in Markdown. */
const NOTHING = /^(?:[-–—:?`]*|n\/a|null)$/i;

const YES = /^(?:true|yes|y|x|1|wahr|ja|vrai|oui|verdadero|vero|waar)$/i;

/** A guest in any other state is kept. A paused one still has its memory. */
const OFF =
	/^(?:(?:power(?:ed)?|shut|turned)[ _-]?)?(?:off|down)$|^(?:stopped|suspended|saved|false|no|nein|aus|(?:aus|ab)geschaltet|gestoppt|arrêtée?|apagad[ao])$/i;

const TOTAL = /^(?:(?:grand |sub)?totals?|sum|(?:gesamt|zwischen)?summe|gesamt):?$/i;

export const cellAt = ({cells}: Row, column: Column | undefined): string =>
	(cells[column?.index ?? -1] ?? '').replace(NOTHING, '');

/** Returns the rows that say something about a guest. Lists that were pasted together repeat their headings. */
export function filledRows({rows, headRow, columns}: GuestTable): readonly Row[] {
	const {name, memory, cores, disk} = columns;
	return rows
		.map((cells, index) => ({number: index + 1, cells}))
		.slice(headRow)
		.filter(row => cellAt(row, memory) !== memory.heading)
		.filter(row => [name, memory, cores, disk].some(column => cellAt(row, column) !== ''));
}

/** Returns the rows of running guests, and a phrase such as `2 templates (a and b)` for each kind of other row. */
export function runningRows(
	rows: readonly Row[],
	{columns}: GuestTable,
): {readonly running: readonly Row[]; readonly leftOut: readonly string[]} {
	const {name, state, template, placeholder} = columns;
	const reasons = [
		['template', template, YES],
		['template', state, /^(?:template|vorlage)$/i],
		['SRM placeholder', placeholder, YES],
		// vSphere runs these for its own cluster services.
		['vCLS agent', name, /^vCLS(?:$|-[\da-f]{8}-| \(\d+\)$)/],
		['stopped guest', state, OFF],
		['total', name, TOTAL],
	] as const;
	const byReason = groupBy(
		rows,
		row => reasons.find(([, column, words]) => words.test(cellAt(row, column)))?.[0],
	);
	const leftOut = [...byReason].flatMap(([reason, group]) =>
		reason === undefined
			? []
			: `${counted(group.length, reason)} (${listed(group.map(row => cellAt(row, name)))})`,
	);
	return {running: byReason.get(undefined) ?? [], leftOut};
}
