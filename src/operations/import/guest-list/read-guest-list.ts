/** Reads the guests from an export of RVTools, or from any table with a name and memory. A row is read, counted as left out, or an error. */
import {invalid} from '../../../core/errors.ts';
import {counted, listed} from '../../../core/text.ts';
import {GUESTS_MAX} from '../../../model/draft/answers.types.ts';
import type {GuestList} from '../../../model/draft/guest-list.ts';
import {chooseClusters, type ClusterOptions} from './clusters.ts';
import {cellAt, findGuestTable, isRvToolsSheet} from './guest-table.ts';
import {leftOutPhrases, sortRows} from './rows.ts';
import {rulesIn} from './rules.ts';
import {type AskUnit, readSizeColumns} from './size-columns.ts';
import {readTables} from './tables.ts';
import {listFurtherDisks, listUnreadColumns} from './unread-columns.ts';

export type GuestListOptions = ClusterOptions & {
	/** The name that messages and the design show. */
	readonly file?: string;
	/** Answers the question for a column's unit. Without it, a unit that is in doubt is an error. */
	readonly askUnit?: AskUnit;
};

/** @throws RingproofError (65) with the row and column of the first cell that cannot be read, or (64) if a cluster has to be chosen */
export async function readGuestList(
	content: Uint8Array | string,
	{file = 'the guest list', askUnit, ...options}: GuestListOptions = {},
): Promise<GuestList> {
	const tables = await readTables(content, file);
	const table = await findGuestTable(tables, file);
	const {columns} = table;
	const sorted = sortRows(table);
	const running = {...table, rows: sorted.get(undefined) ?? []};
	const sizes = await readSizeColumns({...running, askUnit});
	const {clusters, isChosen, others} = await chooseClusters(running, sizes, options);
	const chosen = [...sizes.byRow].filter(([row]) => isChosen(row));
	if (chosen.length === 0 || chosen.length > GUESTS_MAX) {
		throw invalid(
			'guest-count',
			`${file} has ${chosen.length} running guests, and a draft takes 1 to ${GUESTS_MAX}.`,
			'List the guests of one cluster. Templates and guests that are off do not count.',
		);
	}
	const rows = chosen.map(([row]) => row);
	const otherSheets = tables.flatMap(({sheet}) => (sheet === table.sheet ? [] : (sheet ?? [])));
	const otherClusters = others.map(({name}) => name);
	const unreadColumns = listUnreadColumns({...table, rows});
	return {
		file,
		...(clusters && {clusters}),
		guests: chosen.map(([row, size]) => ({
			name: cellAt(row, columns.name),
			...size,
			...(/^disabled$/i.test(cellAt(row, columns.restartPriority)) && {highlyAvailable: false}),
		})),
		rules: rulesIn({...table, rows}),
		hiddenCount: rows.filter(({isHidden}) => isHidden === true).length,
		columns: sizes.labels,
		unreadColumns,
		furtherDisks: listFurtherDisks(table, unreadColumns),
		hasOnlyBootDisks: sizes.hasOnlyBootDisks,
		leftOut: [
			...leftOutPhrases(sorted, table, isChosen),
			...(others.length > 0
				? [`${counted(others.length, 'other cluster')} (${listed(otherClusters)})`]
				: []),
			...(otherSheets.length > 0 && !isRvToolsSheet(table)
				? [`the other sheets (${listed(otherSheets)})`]
				: []),
		],
	};
}
