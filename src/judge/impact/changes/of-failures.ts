/** Finds the failures that cost more than they did. Each guest is compared with itself, so that no other guest can hide its loss. */
import {groupBy} from '../../../core/group-by.ts';
import {named} from '../../../engines/outcome/words.ts';
import type {Identified, WithTable} from './compared.types.ts';
import {howWorse, worseCell, worseStatus} from './of-rows.ts';
import type {Aspect, Row} from '../consequence.types.ts';
import {partName} from '../words/failure-names.ts';
import {earlierGuests, guestsOf, staysPut} from './same-guests.ts';
import {didCostAsMuch, howCostlier, shareOf, type Subject, tableOf} from './subject-costs.ts';

export type CostlierFailure = {
	readonly row: Row;
	/** The earlier row, unless the part is new. */
	readonly old: Row | undefined;
	readonly how: string;
};

export function costlierFailures(
	before: WithTable,
	after: WithTable,
): readonly Identified<CostlierFailure>[] {
	const {rows} = tableOf(before.consequences);
	const pairs = before.subjects && after.subjects && pairsOf(before, after);
	return after.consequences.flatMap(row => {
		const old = rows.get(row.id);
		// A cold start keeps all guests down alike.
		const how =
			pairs === undefined || row.class === 'cold-start'
				? howWorse(old, row)
				: howWorseForAny({old, row}, pairs, () => findKnownRisks(row, before, after).length > 0);
		const status = row.status === 'unclear' ? 'unknown' : 'fail';
		return how === null ? [] : {id: `failure:${row.id}`, status, row, old, how};
	});
}

/** A subject in one aspect. It has no `old` if it is new. */
type Pair = {readonly aspect: Aspect; readonly old: Subject | undefined; readonly now: Subject};

function pairsOf(before: WithTable, after: WithTable): readonly Pair[] {
	const earlier = earlierGuests(before, after);
	const guests = guestsOf(after);
	return [
		...(['guests', 'users'] as const).flatMap(aspect =>
			guests.map(now => ({aspect, old: earlier.get(now.name), now})),
		),
		...(['storage', 'addresses'] as const).flatMap(aspect =>
			(after.subjects?.[aspect] ?? [])
				.filter(name => before.subjects?.[aspect].includes(name) === true)
				.map(name => ({
					aspect,
					old: {name, table: tableOf(before.consequences)},
					now: {name, table: tableOf(after.consequences)},
				})),
		),
	];
}

/**
 * A guest takes its risks along to another node, and a new guest shares those of the others. Returns the earlier failures of like parts
 * that did what this one does now, if it is only for such guests that it does harm.
 */
export function findKnownRisks(row: Row, before: WithTable, after: WithTable): readonly Row[] {
	const similar = (tableOf(before.consequences).byKind.get(partName(row)) ?? []).filter(
		earlier =>
			earlier.id !== row.id &&
			earlier.cause === row.cause &&
			worseStatus(earlier, row) === null &&
			worseCell(earlier, row, SHARED_ASPECTS) === null,
	);
	const hit = (similar.length > 0 && before.subjects ? pairsOf(before, after) : []).filter(
		({aspect, now}) => shareOf(row, aspect, now.name) !== undefined,
	);
	const same = before.consequences.filter(({id}) => id === row.id);
	const hasArrived = ({old, now}: Pair): boolean =>
		old
			? same.length > 0
				? old.server !== now.server
				: !staysPut(old, now)
			: row.class === 'component';
	const isKnown = (pair: Pair): boolean => {
		const {aspect, old, now} = pair;
		// A new node pauses the other nodes' guests as any node did.
		const rows =
			hasArrived(pair) || (same.length === 0 && row.class === 'component') ? similar : same;
		return (
			old === undefined || rows.some(earlier => didCostAsMuch(old, now, {row, aspect, earlier}))
		);
	};
	return hit.some(hasArrived) && hit.every(isKnown) ? similar : [];
}

const SHARED_ASPECTS = ['storage', 'addresses', 'management'] as const;

function howWorseForAny(
	{old, row}: Omit<CostlierFailure, 'how'>,
	pairs: readonly Pair[],
	isKnown: () => boolean,
): string | null {
	const hit = pairs.filter(({aspect, now}) => shareOf(row, aspect, now.name) !== undefined);
	// A new guest may suffer what the owner accepts. Whether any other does more than before shows below.
	const isAcceptedForNewGuest =
		row.status === 'accepted' && old?.demand === 'accept' && hit.some(one => one.old === undefined);
	const status = worseStatus(old, row);
	return (
		(status === null || isAcceptedForNewGuest || isKnown() ? null : status) ??
		worseSubjects(row, hit) ??
		worseCell(old, row, SHARED_ASPECTS)
	);
}

/** Names the subjects that are worse off in the first way that is found, and counts the others. */
function worseSubjects(row: Row, hit: readonly Pair[]): string | null {
	const worse = hit.flatMap(pair => {
		const how = howWorseFor(row, pair);
		return how === null ? [] : {...pair, how};
	});
	const [alike] = groupBy(worse, ({aspect, how}) => `${aspect} ${how}`).values();
	if (alike === undefined) {
		return null;
	}
	const [{aspect, how}] = alike;
	const names = alike.map(({old, now}) =>
		old === undefined || old.name === now.name ? now.name : `${now.name} in place of ${old.name}`,
	);
	const more = new Set(worse.map(({now}) => now.name)).size - alike.length;
	return `${aspect === 'users' ? 'users of ' : ''}${named(names)}: ${how}${more > 0 ? `, and ${more} more worse off` : ''}`;
}

/** A new guest had no cost to compare with. It counts only where the requirements do not allow its loss. */
function howWorseFor(row: Row, {aspect, old, now}: Pair): string | null {
	if (old !== undefined) {
		const how = howCostlier(old, now, {row, aspect});
		const hasLostHa = old.highlyAvailable === true && now.highlyAvailable === false;
		return how !== null && hasLostHa ? `${how}, without \`highlyAvailable: true\`` : how;
	}
	const share = shareOf(row, aspect, now.name);
	return share?.violates === true ? `new, and ${share.consequence}, which is not allowed` : null;
}
