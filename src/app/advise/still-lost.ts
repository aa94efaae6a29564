/** What users still lose in a failure that repairs were made for. Keeping quorum does not bring a guest back to them. */
import {groupBy} from '../../core/group-by.ts';
import {maxOf} from '../../core/lists.ts';
import {oneOrMany} from '../../core/text.ts';
import {failuresOf} from '../../judge/impact/catalogue/index.ts';
import {losesQuorum, type Row} from '../../judge/impact/index.ts';
import {partsText} from '../../judge/impact/words/index.ts';
import type {Finding} from '../../judge/scoring/findings/read.ts';
import type {Judgement} from '../../judge/scoring/judge.ts';
import {isOfKind} from '../../model/network/failure-ids.ts';
import type {ChangedRow} from './harm.ts';
import {countLost, countStopped} from './lost-guests.ts';
import type {Variant} from './search.ts';

const isNoBetter = (row: ChangedRow): boolean => countLost(row) >= countLost(row.old);

/** Whether a part that several nodes share cuts users off from guests that run. */
const cutsUsersOff = (row: Row): boolean =>
	row.role === undefined && countLost(row) > countStopped(row);

/**
 * Returns the failures that the repairs have eased, but in which users lose as many guests as before, or are cut off from some. A dead
 * node is left out, since the answer on guests says whether its own restart.
 */
export function stillLost(before: Judgement, after: Judgement): readonly ChangedRow[] {
	const costly = new Map(
		before.consequences.flatMap(row =>
			row.part !== 'node' && countLost(row) > 0 ? [[row.id, row] as const] : [],
		),
	);
	return after.consequences
		.flatMap(row => {
			const old = costly.get(row.id);
			return old === undefined ? [] : {...row, old};
		})
		.filter(row => isEased(row) && (isNoBetter(row) || cutsUsersOff(row)));
}

const isEased = (row: ChangedRow): boolean =>
	row.status !== 'violated' &&
	(row.old.status === 'violated' || gainsQuorum(row) || countStopped(row) < countStopped(row.old));

const gainsQuorum = (row: ChangedRow): boolean => losesQuorum(row.old) && !losesQuorum(row);

/** Whether users lose as many guests as before in one of the finding's failures. */
export const isNoCure = ({failures}: Finding, before: Variant, after: Variant): boolean =>
	stillLost(before.judgement, after.judgement).some(
		row => failures.includes(row.id) && isNoBetter(row),
	);

/** Whether a risk has left the table only because the whole cluster now stands at the site that fails. */
export const isOfOnlySite = ({state, failures}: Finding, {design}: Variant): boolean =>
	state !== 'blocks' &&
	failures.some(id => isOfKind(id, 'site')) &&
	failuresOf(design.network).some(
		({id, judgedBy}) => judgedBy === 'never' && failures.includes(id),
	);

export function stillLostText(rows: readonly ChangedRow[], after: Judgement): string | null {
	const byEffect = groupBy(rows, row =>
		countStopped(row) === countLost(row) ? 'down' : 'unreachable',
	);
	const sentences = [...byEffect].map(([effect, alike]) => {
		const most = maxOf(alike.map(countLost));
		const count = alike.every(row => countLost(row) === most) ? most : `up to ${most}`;
		const gain = alike.every(gainsQuorum) ? 'quorum then holds, but ' : '';
		const guests = `${count} ${oneOrMany(most, 'guest is', 'guests are')}`;
		return `If ${partsText(alike, after.consequences)} fails, ${gain}${guests} still ${effect}.`;
	});
	return sentences.join(' ') || null;
}
