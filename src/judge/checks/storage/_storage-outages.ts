/** The rows of the impact table in which shared storage stops. */
import type {CheckInput} from '../check.types.ts';
import {joined, folded} from '../../../core/text.ts';
import {withoutRepeatedKind} from '../../../outcome/words/failure-names.ts';
import {buildImpactTable} from '../../impact/table.ts';
import type {Row} from '../../../outcome/row.schema.ts';
import {stopsService} from '../../../outcome/rows.ts';
import {withStatus} from '../../../core/named-items.ts';

export type StorageOutages = {
	readonly all: readonly Row[];
	/** The outages that the requirements forbid. */
	readonly violated: readonly Row[];
	/** A sentence on the outages that are allowed, to append to the reason of a pass. It is empty if there are none. */
	readonly note: string;
};

/** Returns `null` if there is no impact table, because corosync refuses its configuration. */
export function storageOutages(
	{network, runs}: CheckInput,
	isRelevant: (row: Row) => boolean,
): StorageOutages | null {
	const all = buildImpactTable(network, runs)?.filter(
		row => stopsService(row, 'storage') && isRelevant(row),
	);
	if (all === undefined) {
		return null;
	}
	const violated = withStatus(all, 'violated');
	const others = all.filter(({status}) => status !== 'violated');
	const note =
		others.length === 0 ? '' : ` The requirements allow an outage for ${joinRowTitles(others)}.`;
	return {all, violated, note};
}

export const joinRowTitles = (rows: readonly Row[]): string =>
	joined(folded(rows.map(withoutRepeatedKind)), 'or');
