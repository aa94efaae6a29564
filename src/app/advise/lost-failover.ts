/** The failover that a repair gives up. */
import {failureKind} from '../../model/network/failure-ids.ts';
import type {Row} from '../../judge/impact/consequence.types.ts';
import {partsText} from '../../judge/impact/failure-names.ts';
import type {Judgement} from '../../judge/scoring/judge.ts';

type LostFailover = {
	readonly text: string;
	readonly rows: readonly Row[];
	/** Whether only nodes' cables are concerned. Any second corosync link does that, so it is no reason against one. */
	readonly isOfCables: boolean;
};

const harmOf = ({cells}: Row) => cells.find(({aspect}) => aspect === 'users')?.consequence;

export function lostFailover(
	before: Judgement,
	{consequences: all}: Judgement,
): LostFailover | null {
	const restarted = new Set(
		before.consequences.flatMap(row => (harmOf(row) === 'interrupted' ? row.id : [])),
	);
	const stuck = all.filter(row => restarted.has(row.id) && harmOf(row) === 'down');
	if (stuck.length === 0) {
		return null;
	}
	const isOfCables = stuck.every(row => ['cable', 'uplink'].includes(failureKind(row)));
	const text = isOfCables
		? 'A node whose main cable breaks then keeps quorum, so HA does not move its guests.'
		: `If ${partsText(stuck, all)} fails, guests then no longer restart by themselves.`;
	return {text, rows: stuck, isOfCables};
}
