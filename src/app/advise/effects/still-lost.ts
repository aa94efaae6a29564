/**
 * Finds the failures that a repair improves, but in which users still lose guests. For example, a second corosync link keeps quorum when the only main
 * switch fails, but the guests behind that switch stay unreachable. A row is one failure in the impact table.
 */
import {groupBy} from '../../../core/group-by.ts';
import {maxOf} from '../../../core/lists.ts';
import {oneOrMany} from '../../../core/text.ts';
import {isUnformed} from '../../../judge/scoring/answers/state-and-mark.ts';
import type {Finding} from '../../../judge/scoring/findings/read.ts';
import type {Judgement} from '../../../judge/scoring/judge.ts';
import {isOfKind} from '../../../model/network/failure-ids.ts';
import type {ChangedRow} from './harm.ts';
import {keepsViolatingHarm, listStillReached} from './harm-left.ts';
import {countGuestsLost, countGuestsStopped} from './lost-guests.ts';
import type {Variant} from '../search/search.ts';
import {isOnlySite} from '../../../judge/impact/risk-state.ts';
import {failuresOf} from '../../../outcome/catalogue/failures.ts';
import {partsText} from '../../../outcome/words/failure-names.ts';
import {losesQuorum} from '../../../outcome/quorum.ts';
import type {Row} from '../../../outcome/row.schema.ts';

const losesAsManyGuests = (row: ChangedRow): boolean =>
	countGuestsLost(row) >= countGuestsLost(row.old);

/** Only a cable or uplink of a single node has a `role`. Any other part, such as a switch or a cable between two nodes, counts as shared. */
const isOfSharedPart = (row: Row): boolean => row.role === undefined;

const cutsUsersOff = (row: Row): boolean =>
	isOfSharedPart(row) && countGuestsLost(row) > countGuestsStopped(row);

/**
 * Returns the failures that the repairs have improved, but in which users lose as many guests as before, a guest keeps its harm, or a shared part
 * cuts users off from running guests. A failed node is left out, because the result's answer on guests already says whether that node's guests restart.
 */
export function listStillLost(before: Judgement, after: Judgement): readonly ChangedRow[] {
	// In a cluster that does not form, no failure has a cost of its own that a repair could improve.
	if (isUnformed(before)) {
		return [];
	}
	const rowsWithLostGuests = new Map(
		before.consequences.flatMap(row =>
			row.part !== 'node' && countGuestsLost(row) > 0 ? [[row.id, row] as const] : [],
		),
	);
	return after.consequences
		.flatMap(row => {
			const old = rowsWithLostGuests.get(row.id);
			return old === undefined ? [] : {...row, old};
		})
		.filter(
			row =>
				isImproved(row) &&
				(losesAsManyGuests(row) || cutsUsersOff(row) || keepsViolatingHarm(row.old, row)),
		);
}

/** Whether the requirements allow the failure now, and it violated them before, or it now keeps quorum or stops fewer guests. */
const isImproved = (row: ChangedRow): boolean =>
	row.status !== 'violated' &&
	(row.old.status === 'violated' ||
		gainsQuorum(row) ||
		countGuestsStopped(row) < countGuestsStopped(row.old));

const gainsQuorum = (row: ChangedRow): boolean => losesQuorum(row.old) && !losesQuorum(row);

/** Whether the repair improves one of the finding's failures, but users lose as many guests in it as before. */
export const savesNoGuests = ({failures}: Finding, before: Variant, after: Variant): boolean =>
	listStillLost(before.judgement, after.judgement).some(
		row => failures.includes(row.id) && losesAsManyGuests(row),
	);

/** Whether a risk is gone only because the whole cluster is now at the site that fails. The loss of a cluster's only site is at most a note. */
export const isOfOnlySite = ({state, failures}: Finding, {design, judgement}: Variant): boolean =>
	state !== 'blocks' &&
	failures.some(id => isOfKind(id, 'site')) &&
	(judgement.consequences.some(
		row => failures.includes(row.id) && isOnlySite(design.network, row),
	) ||
		failuresOf(design.network).some(
			({id, judgedBy}) => judgedBy === 'never' && failures.includes(id),
		));

/** Returns sentences such as "If switch1 fails, quorum then holds, but 4 guests are still unreachable.", or `null` without rows. */
export function describeStillLost(rows: readonly ChangedRow[], after: Judgement): string | null {
	const byEffect = groupBy(
		rows,
		row => `${countGuestsStopped(row) > 0} ${countUnreachable(row) > 0}`,
	);
	const sentences = [...byEffect.values()].map(group => {
		const amountOf = (count: (row: Row) => number) => {
			const most = maxOf(group.map(count));
			return {most, text: group.every(row => count(row) === most) ? `${most}` : `up to ${most}`};
		};
		const [down, unreachable] = [amountOf(countGuestsStopped), amountOf(countUnreachable)];
		const isDown = down.most > 0 || unreachable.most === 0;
		const {most, text} = isDown ? down : unreachable;
		const rest = isDown && unreachable.most > 0 ? ` and ${unreachable.text} unreachable` : '';
		const gain = group.every(gainsQuorum) ? 'quorum then holds, but ' : '';
		const guests = `${text} ${oneOrMany(most, 'guest is', 'guests are')} still ${isDown ? 'down' : 'unreachable'}`;
		const isSplit = group.every(row => listStillReached(row).length === countUnreachable(row));
		const side = unreachable.most > 0 && isSplit ? ' from the other side of the split' : '';
		return `If ${partsText(group, after.consequences)} fails, ${gain}${guests}${rest}${side}.`;
	});
	return sentences.join(' ') || null;
}

const countUnreachable = (row: Row): number => countGuestsLost(row) - countGuestsStopped(row);
