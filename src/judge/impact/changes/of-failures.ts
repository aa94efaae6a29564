/** Finds the failures that cost more than they did. Each guest is compared with itself, so that no other guest can hide its loss. */
import {groupBy} from '../../../core/group-by.ts';
import {formatNameList} from '../../../engines/outcome/words.ts';
import type {IdentifiedChange, WithTable} from './compared.types.ts';
import {describeRowRegression, describeWorseCell, describeWorseStatus} from './of-rows.ts';
import type {ImpactAspect, Row} from '../consequence.types.ts';
import {partName} from '../words/failure-names.ts';
import {earlierGuests, listComparedGuests, staysPut} from './same-guests.ts';
import {
	didCostAsMuch,
	describeCostIncrease,
	shareOf,
	type ComparedSubject,
	indexTable,
} from './subject-costs.ts';

export type CostlierFailure = {
	readonly row: Row;
	/** The earlier row, unless the part is new. */
	readonly old: Row | undefined;
	readonly how: string;
};

export function findCostlierFailures(
	before: WithTable,
	after: WithTable,
): readonly IdentifiedChange<CostlierFailure>[] {
	const {rows} = indexTable(before.consequences);
	const pairs = before.subjects && after.subjects && pairSubjects(before, after);
	return after.consequences.flatMap(row => {
		const old = rows.get(row.id);
		// Whole rows are compared if a result is too old to have `subjects`, and for a cold start, which keeps every guest down.
		const how =
			pairs === undefined || row.class === 'cold-start'
				? describeRowRegression(old, row)
				: describeWorseRow({old, row}, pairs, () => findKnownRisks(row, before, after).length > 0);
		const status = row.status === 'unclear' ? 'unknown' : 'fail';
		return how === null ? [] : {id: `failure:${row.id}`, status, row, old, how};
	});
}

/** A guest, store or address in the earlier design and in the present one. It has no `old` if it is new. */
type SubjectPair = {
	readonly aspect: ImpactAspect;
	readonly old: ComparedSubject | undefined;
	readonly now: ComparedSubject;
};

function pairSubjects(before: WithTable, after: WithTable): readonly SubjectPair[] {
	const earlier = earlierGuests(before, after);
	const guests = listComparedGuests(after);
	return [
		...(['guests', 'users'] as const).flatMap(aspect =>
			guests.map(now => ({aspect, old: earlier.get(now.name), now})),
		),
		...(['storage', 'addresses'] as const).flatMap(aspect =>
			(after.subjects?.[aspect] ?? [])
				.filter(name => before.subjects?.[aspect].includes(name) === true)
				.map(name => ({
					aspect,
					old: {name, table: indexTable(before.consequences)},
					now: {name, table: indexTable(after.consequences)},
				})),
		),
	];
}

/**
 * Returns the earlier rows which show that this row's harm is not new. That applies only if guests that it hits have moved or are new.
 * For example, vm1 stopped with pve1 and now runs on pve2: that it stops with pve2 is the risk that the earlier row of pve1 had.
 */
export function findKnownRisks(row: Row, before: WithTable, after: WithTable): readonly Row[] {
	const ofSameKind = (indexTable(before.consequences).byKind.get(partName(row)) ?? []).filter(
		earlier =>
			earlier.id !== row.id &&
			earlier.cause === row.cause &&
			describeWorseStatus(earlier, row) === null &&
			describeWorseCell(earlier, row, SHARED_ASPECTS) === null,
	);
	const hit = (ofSameKind.length > 0 && before.subjects ? pairSubjects(before, after) : []).filter(
		({aspect, now}) => shareOf(row, aspect, now.name) !== undefined,
	);
	const ofSamePart = before.consequences.filter(({id}) => id === row.id);
	// Whether the guest has moved or is new. A new guest, which has no `old`, counts only in the failure of a single component.
	const hasArrived = ({old, now}: SubjectPair): boolean =>
		old
			? ofSamePart.length > 0
				? old.server !== now.server
				: !staysPut(old, now)
			: row.class === 'component';
	const isKnown = (pair: SubjectPair): boolean => {
		const {aspect, old, now} = pair;
		// A new node pauses the other nodes' guests as any node did.
		const rows =
			hasArrived(pair) || (ofSamePart.length === 0 && row.class === 'component')
				? ofSameKind
				: ofSamePart;
		return (
			old === undefined || rows.some(earlier => didCostAsMuch(old, now, {row, aspect, earlier}))
		);
	};
	return hit.some(hasArrived) && hit.every(isKnown) ? ofSameKind : [];
}

const SHARED_ASPECTS = ['storage', 'addresses', 'management'] as const;

function describeWorseRow(
	{old, row}: Omit<CostlierFailure, 'how'>,
	pairs: readonly SubjectPair[],
	isKnown: () => boolean,
): string | null {
	const hit = pairs.filter(({aspect, now}) => shareOf(row, aspect, now.name) !== undefined);
	// A new guest may suffer a failure that the owner accepts. `describeWorseSubjects` still reports any other guest that is worse off.
	const isAcceptedForNewGuest =
		row.status === 'accepted' &&
		old?.demand === 'accept' &&
		hit.some(pair => pair.old === undefined);
	const status = describeWorseStatus(old, row);
	return (
		(status === null || isAcceptedForNewGuest || isKnown() ? null : status) ??
		describeWorseSubjects(row, hit) ??
		describeWorseCell(old, row, SHARED_ASPECTS)
	);
}

/** Names the subjects that are worse off in the first way that is found, and counts the others. */
function describeWorseSubjects(row: Row, hit: readonly SubjectPair[]): string | null {
	const worse = hit.flatMap(pair => {
		const how = describeWorseSubject(row, pair);
		return how === null ? [] : {...pair, how};
	});
	const [firstGroup] = groupBy(worse, ({aspect, how}) => `${aspect} ${how}`).values();
	if (firstGroup === undefined) {
		return null;
	}
	const [{aspect, how}] = firstGroup;
	const names = firstGroup.map(({old, now}) =>
		old === undefined || old.name === now.name ? now.name : `${now.name} in place of ${old.name}`,
	);
	const more = new Set(worse.map(({now}) => now.name)).size - firstGroup.length;
	return `${aspect === 'users' ? 'users of ' : ''}${formatNameList(names)}: ${how}${more > 0 ? `, and ${more} more worse off` : ''}`;
}

/** A new guest had no cost to compare with. It counts only where the requirements do not allow its loss. */
function describeWorseSubject(row: Row, {aspect, old, now}: SubjectPair): string | null {
	if (old !== undefined) {
		const how = describeCostIncrease(old, now, {row, aspect});
		const hasLostHa = old.highlyAvailable === true && now.highlyAvailable === false;
		return how !== null && hasLostHa ? `${how}, without \`highlyAvailable: true\`` : how;
	}
	const share = shareOf(row, aspect, now.name);
	return share?.violates === true ? `new, and ${share.consequence}, which is not allowed` : null;
}
