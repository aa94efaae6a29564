/** Names the guests of an outcome where few words can, and counts them otherwise. */
import {uniq} from 'es-toolkit/array';
import {groupBy} from '../../core/group-by.ts';
import {nameRanges, naturalOrder} from '../../core/name-ranges.ts';
import {joined, oneOrMany} from '../../core/text.ts';
import {formatDurationMs} from '../../core/units.ts';
import {dataLostText} from './amounts.ts';
import type {DataLost, Disruption} from '../outcome.types.ts';
import {dataLostOf} from '../disruptions.ts';

type Member = Pick<Disruption, 'ids'> & DataLost;

/** The most guests that one failure hits, of the design's `total`. `isSame`: each failure hits as many. `members` are those that any of them hits. */
export type Count = {
	readonly most: number;
	readonly isSame: boolean;
	/** Some of the failures hit none. */
	readonly isOfSome?: boolean;
	/** Those failures are of nodes, and hit only the guests that run on them. */
	readonly isOfOwnNode?: boolean;
	readonly total: number;
	readonly members?: readonly Member[];
};

const NAMES_MAX = 4;

/** A saved result may only have counted its guests, which then have numbers such as `#1`. */
export const listNames = (members: readonly Member[] = []): readonly string[] =>
	uniq(members.flatMap(({ids}) => ids)).filter(id => !id.startsWith('#'));

/** Returns `ad and homes`, `vm1 or vm2`, or `up to 2 of vm1 to vm6`. It is `null` where a count says as much, or the names are too many. */
export function nameGuests(count: Count): string | null {
	const {most, isSame, members} = count;
	const names = listNames(members).toSorted(naturalOrder);
	const ranges = nameRanges(names);
	if (!areWorthNaming(names, count) || (names.length > NAMES_MAX && ranges.length > 1)) {
		return null;
	}
	const isRange = ranges.length === 1;
	if (most === 1 && (names.length < NAMES_MAX || !isRange)) {
		return joined(names, 'or');
	}
	const isExact = isSame || most === 1;
	const part = most === names.length && isExact ? '' : `${isExact ? '' : 'up to '}${most} of `;
	return part + joined(isRange ? ranges : names);
}

/** “All 5” says more than five names, and “2” as much as “2 of” a list of all guests. */
function areWorthNaming({length}: readonly string[], {most, total}: Count): boolean {
	const isOneOfFew = most === 1 && length <= NAMES_MAX;
	return length > 0 && (isOneOfFew || length !== total);
}

export const describeGuests = (count: Count): string => nameGuests(count) ?? countGuests(count);

/** The same where no column's title says that they are guests: `all 4 guests`, `up to 7 of 11 guests`, or their names. */
export function describeGuestsInFull(count: Count): string {
	const {most, total, isSame} = count;
	const isAll = most === total && (isSame || most === 1);
	const counted = `${countGuests(count)}${isAll || most === 0 ? '' : ` of ${total}`} guests`;
	return nameGuests(count) ?? (total === 1 ? 'the only guest' : counted);
}

/** The same for a line of failures of which some hit nobody. “Up to” covers those already. */
export function describeHitGuests(count: Count): string {
	const guests = describeGuests(count);
	const isUpTo = !count.isSame && count.most > 1;
	if (count.isOfSome !== true || isUpTo) {
		return guests;
	}
	const when =
		count.isOfOwnNode === true
			? `if ${oneOrMany(count.most, 'it runs', 'they run')} there`
			: 'in some cases';
	return `${when}, ${guests}`;
}

/** Such as `all 40` or `up to 8`. */
function countGuests({most, isSame, total}: Count): string {
	if (most === 0) {
		return 'some';
	}
	if (!isSame && most > 1) {
		return `up to ${most}`;
	}
	return most === total ? (['the only one', 'both'][total - 1] ?? `all ${total}`) : String(most);
}

/** The data that a group of guests loses, to follow what happens to them. A bound is never said of a guest that has no replica. */
export function describeDataLost(lost: DataLost, members: readonly Member[] = []): string {
	const most = dataLostText(members.length === 0 ? lost : dataLostOf(members));
	if (most === null) {
		return '';
	}
	const losing = members.filter(member => dataLostText(member) !== null);
	const amounts = [...groupBy(losing, dataLostText).values()].sort(
		([a], [b]) => (a.dataLostMs ?? Infinity) - (b.dataLostMs ?? Infinity),
	);
	const areAllLosing = losing.length === members.length;
	if (
		(areAllLosing && amounts.length <= 1) ||
		listNames(losing).length > NAMES_MAX ||
		listNames(losing).length === 0
	) {
		return areAllLosing ? `, losing ${most}` : `; those with a replica lose ${most}`;
	}
	const clauses = amounts.map((group, index) => {
		const [[first], names] = [group, listNames(group).toSorted(naturalOrder)];
		return index === 0 || first.dataLostMs === undefined
			? `${joined(names)} ${oneOrMany(names, 'loses', 'lose')} ${dataLostText(first) ?? ''}`
			: `${joined(names)} ${formatDurationMs(first.dataLostMs)}`;
	});
	return `; ${clauses.join(', ')}`;
}
