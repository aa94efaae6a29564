/** Pairs the guests and failures of a design with those of an earlier one, so that each is compared with itself under any name. */
import {isSubset, uniq} from 'es-toolkit/array';
import {groupBy} from '../../core/group-by.ts';
import {memoize} from '../../core/memoize.ts';
import {nameInId} from '../../model/network/failure-ids.ts';
import {dataLostMsOf, NO_OUTCOME} from '../../outcome/disruptions.ts';
import type {Row, Subjects} from '../../outcome/row.schema.ts';
import {severityOf} from '../../outcome/severity.ts';
import {partName} from '../../outcome/words/failure-names.ts';
import type {Result} from '../scoring/result.types.ts';
import {findWorst, listHits} from './outcomes.ts';
import {findById} from '../../core/named-items.ts';

export type WithTable = Pick<Result, 'consequences' | 'subjects' | 'migrated'>;

type PairedGuest = Subjects['guests'][number];

export type Pairing = {
	readonly before: WithTable;
	readonly after: WithTable;
	/** Each present guest by its name, with its earlier self unless it is new. It is empty if either result only counted its guests. */
	readonly guests: ReadonlyMap<string, {readonly now: PairedGuest; readonly old?: PairedGuest}>;
	/** The earlier row of each present failure: its own, or that of the part which it replaces. */
	readonly rows: ReadonlyMap<string, Row>;
	/** The reverse: the present row of each earlier failure. */
	readonly laterRows: ReadonlyMap<Row | undefined, Row>;
	/** The earlier rows, by the kind of their part. */
	readonly kinds: ReadonlyMap<string, readonly Row[]>;
	/** The earlier name of each guest, failure and failed part that is not new. */
	readonly names: ReadonlyMap<string, string>;
};

export const pairTables = (before: WithTable, after: WithTable): Pairing => cached(before)(after);

const cached = memoize((before: WithTable) =>
	memoize((after: WithTable): Pairing => {
		const hasNames = [before, after].every(table => !wasStoredWithout(table, 'guest-names'));
		const present = hasNames ? after.subjects.guests : [];
		const guests = pairUp(
			[before.subjects.guests, present],
			({name}) => name,
			guestRules(before, after),
		);
		const rows = pairUp([before.consequences, after.consequences], ({id}) => id, rowRules(guests));
		return {
			before,
			after,
			guests: new Map(
				present.map(now => {
					const old = guests.get(now.name);
					return [now.name, {now, ...(old && {old})}];
				}),
			),
			rows,
			laterRows: new Map(after.consequences.map(row => [rows.get(row.id), row])),
			kinds: groupBy(before.consequences, partName),
			names: new Map([
				...[...rows].flatMap(([id, old]) => [
					[id, old.id] as const,
					...(old.class === 'cold-start' ? [] : [[nameInId({id}), nameInId(old)] as const]),
				]),
				...[...guests].map(([name, old]) => [name, old.name] as const),
			]),
		};
	}),
);

type Rule<Part> = (old: Part, now: Part) => boolean;

/** Maps present names to earlier parts: first those of the same name, and then those that are left, by each rule in turn. */
export function pairUp<Part>(
	[earlier, later]: readonly [readonly Part[], readonly Part[]],
	nameOf: (part: Part) => string,
	rules: readonly Rule<Part>[],
): ReadonlyMap<string, Part> {
	const gone = new Map(earlier.map(part => [nameOf(part), part]));
	const pairs = new Map<string, Part>();
	for (const fits of [undefined, ...rules]) {
		for (const now of later.filter(part => !pairs.has(nameOf(part)))) {
			const old = fits ? [...gone.values()].find(part => fits(part, now)) : gone.get(nameOf(now));
			if (old !== undefined) {
				pairs.set(nameOf(now), old);
				gone.delete(nameOf(old));
			}
		}
	}
	return pairs;
}

/** A guest that is gone was renamed only if a new one looks like it. Among equally similar ones, those with the same protection come first. */
function guestRules(before: WithTable, after: WithTable): readonly Rule<PairedGuest>[] {
	const findNode = ({consequences}: WithTable, {server}: PairedGuest) =>
		findById(consequences, `server:${server}`);
	const protectionIn = (table: WithTable) =>
		memoize((guest: PairedGuest): string => {
			const loss = findWorst(findNode(table, guest)?.outcome ?? NO_OUTCOME, 'guests', guest.name);
			return [guest.disks, guest.highlyAvailable, dataLostMsOf(loss ?? {})].join();
		});
	const [was, is] = [protectionIn(before), protectionIn(after)];
	// A node that no longer exists may only have been renamed.
	const staysPut: Rule<PairedGuest> = (old, now) =>
		old.server === now.server || !findNode(after, old);
	const isNamesake: Rule<PairedGuest> = (old, now) =>
		hasSimilarName(old, now) && (hasSameShape(old, now) || staysPut(old, now));
	const isCounterpart: Rule<PairedGuest> = (old, now) =>
		hasSameShape(old, now) && staysPut(old, now);
	const likenesses: readonly Rule<PairedGuest>[] = [
		(old, now) => isCounterpart(old, now) && hasSimilarName(old, now),
		(old, now) => isCounterpart(old, now) && was(old) === is(now),
		isNamesake,
		isCounterpart,
		(old, now) => old.shape !== undefined && old.shape === now.shape && old.disks === now.disks,
	];
	return [
		(old, now) => old.vmid !== undefined && old.vmid === now.vmid,
		...likenesses.flatMap((isLike): readonly Rule<PairedGuest>[] => [
			(old, now) => !hasVmids(old, now) && was(old) === is(now) && isLike(old, now),
			(old, now) => !hasVmids(old, now) && isLike(old, now),
		]),
	];
}

export const hasVmids: Rule<PairedGuest> = (old, now) =>
	old.vmid !== undefined && now.vmid !== undefined;

/** A migrated guest without `highlyAvailable` has no known size either. */
const hasSameShape: Rule<PairedGuest> = (old, now) =>
	old.shape === now.shape || old.highlyAvailable === undefined || now.highlyAvailable === undefined;

const wordsOf = memoize(({name}: PairedGuest) => name.split(/[-_.]/));

/** One name is the other with further words, as in `db` and `shop-db`. */
const hasSimilarName: Rule<PairedGuest> = (old, now) =>
	isSubset(wordsOf(now), wordsOf(old)) || isSubset(wordsOf(old), wordsOf(now));

/** A new part replaces one of its kind that is gone: most likely one that hit the same subjects, or else one that was judged alike. */
function rowRules(guests: ReadonlyMap<string, PairedGuest>): readonly Rule<Row>[] {
	const hitsBy = (nameOf: (subject: string) => string) =>
		memoize(({outcome}: Row): string =>
			listHits(outcome)
				.map(({subject, now}) => `${nameOf(subject)} ${severityOf(now)}`)
				.sort()
				.join(),
		);
	const [was, is] = [hitsBy(name => name), hitsBy(name => guests.get(name)?.name ?? name)];
	const isOfKind: Rule<Row> = (old, now) => partName(old) === partName(now);
	const isAlike: Rule<Row> = (old, now) =>
		isOfKind(old, now) && old.status === now.status && old.cause === now.cause;
	return [(old, now) => isAlike(old, now) && was(old) === is(now), isAlike, isOfKind];
}

/** The nodes whose watchdog an HA guest arms. A migrated guest may be one. */
export const listArmedNodes = memoize(({subjects}: WithTable): readonly string[] =>
	uniq(
		subjects.guests.flatMap(({server, highlyAvailable}) =>
			highlyAvailable === false ? [] : server,
		),
	),
);

/** Lists the nodes that run their first HA guest. */
export const listNewlyArmed = memoize(({before, after, names}: Pairing): readonly string[] =>
	listArmedNodes(after).filter(
		node => names.has(node) && !listArmedNodes(before).includes(names.get(node) ?? ''),
	),
);

/** Whether a result was migrated from a release that did not record this. */
export const wasStoredWithout = (
	{migrated}: WithTable,
	what: NonNullable<Result['migrated']>['lacks'][number],
): boolean => migrated?.lacks.includes(what) === true;
