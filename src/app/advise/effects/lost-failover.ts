/** Finds the failures after which guests restarted by themselves before a repair, and no longer do. */
import {failureKind} from '../../../model/network/failure-ids.ts';
import type {Judgement} from '../../../judge/scoring/judge.ts';
import {severityIn} from '../../../outcome/rows.ts';
import {CONSEQUENCES} from '../../../outcome/states.ts';
import {partsText} from '../../../outcome/words/failure-names.ts';
import type {Row} from '../../../outcome/row.schema.ts';
import {listWorseChanges} from '../../../judge/compare/changes.ts';

type LostFailover = {
	readonly text: string;
	readonly rows: readonly Row[];
	/** Whether only nodes' cables are concerned. Every second corosync link has that effect, so it is no reason against one. */
	readonly isOfCables: boolean;
};

const costToUsers = (row: Row) => CONSEQUENCES[severityIn(row, 'users')];

export function findLostFailover(before: Judgement, after: Judgement): LostFailover | null {
	const stuck = listWorseChanges('failure', before, after).flatMap(({old, row}) =>
		old && costToUsers(old) === 'interrupted' && costToUsers(row) === 'down' ? row : [],
	);
	if (stuck.length === 0) {
		return null;
	}
	const isOfCables = stuck.every(row => ['cable', 'uplink'].includes(failureKind(row)));
	// A rented server has several uplinks on its one cable, and the loss of that cable still takes them all.
	const text = stuck.every(row => failureKind(row) === 'cable')
		? 'A node whose main cable breaks then keeps quorum, so HA does not move its guests.'
		: `If ${partsText(stuck, after.consequences)} fails, guests then no longer restart by themselves.`;
	return {text, rows: stuck, isOfCables};
}
