/** Names the failures that take more than half of the guests from their users, whether they are allowed or outside the verdict. */
import {failureKind} from '../../model/network/failure-ids.ts';
import {partsText, withoutRedundantDaemons} from '../../outcome/words/failure-names.ts';
import {CAUSES} from '../../outcome/words/form-values.ts';
import {groupSilentRows, nameSilentGroup} from './silent.ts';
import type {Row, SilentRow} from '../../outcome/row.schema.ts';
import {countLostGuests, isOnlyOfOwnUsers} from '../../outcome/rows.ts';
import {countSilentlyLostGuests} from '../../outcome/weights.ts';

type Outage = {readonly failures: readonly string[]; readonly text: string};

type Judged = {
	readonly consequences: readonly Row[];
	readonly silentFailures: readonly SilentRow[];
	readonly users: {readonly guests: number};
};

export function listLargeOutages({
	consequences: all,
	silentFailures,
	users: {guests},
}: Judged): readonly Outage[] {
	const isMost = (count: number): boolean => 2 * count > guests;
	const outright = withoutRedundantDaemons(
		all.filter(row => failureKind(row) !== 'cold-start' && isMost(countLostGuests(row))),
	);
	const silent = groupSilentRows(
		silentFailures.filter(
			row => outright.every(({id}) => id !== row.id) && isMost(countSilentlyLostGuests(row)),
		),
	);
	const failureIds = (rows: readonly Row[]): readonly string[] => rows.map(({id}) => id);
	const nameOutright = (rows: readonly Row[], cause: string): readonly Outage[] =>
		rows.length === 0
			? []
			: [{failures: failureIds(rows), text: `${partsText(rows, all)} fails${cause}`}];
	return [
		...nameOutright(
			outright.filter(row => !isOnlyOfOwnUsers(row)),
			'',
		),
		...nameOutright(outright.filter(isOnlyOfOwnUsers), ` (${CAUSES['own-users']})`),
		...silent.map(group => ({failures: failureIds(group), text: nameSilentGroup(group, all)})),
	];
}
