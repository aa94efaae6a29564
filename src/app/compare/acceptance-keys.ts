/**
 * Writes and reads the keys of `acceptRegressions`. A key has a clause for each thing that got worse, which names its subjects with their amounts. Failures
 * share a clause:
 *
 *     disks-fit => n1: 20 GB too little AND failure:server:n1 + failure:server:n2 => db, web: down; files: loses data of 1 h
 *
 * A clause covers only the subjects that it names, so an id alone accepts nothing. A long list has ranges, as in `vm1 to vm80`. If it is still too
 * long, it ends with a count, as in `db, web and 30 more`, and then covers at most so many others.
 */
import {uniqBy} from 'es-toolkit/array';
import {groupBy} from '../../core/group-by.ts';
import type {Cost, Measure} from '../../judge/checks/check.types.ts';
import {CLEAR_GROWTH, formatAmount, isWithinAmount} from '../../judge/compare/amounts.ts';
import {migrateAcceptanceKey} from '../../stored/acceptance-keys.ts';
import {naturalOrder, nameRanges} from '../../core/name-ranges.ts';

type Costly = {readonly id: string; readonly costs?: readonly Cost[]};

const [ARROW, BETWEEN_IDS, BETWEEN_TERMS, BETWEEN_SUBJECTS, BEFORE_AMOUNT, BETWEEN_CLAUSES] = [
	' => ',
	' + ',
	'; ',
	', ',
	': ',
	' AND ',
];

/** YAML allows a key 1024 characters. */
const KEY_LENGTH_MAX = 1000;

/** The lengths to which lists are folded, until the key fits. */
const LIST_LENGTHS = [120, 40, 0];

const ID_LENGTH_MAX = 200;

/** An expectation's id can hold a whole command. */
const shortId = ({id}: Costly): string =>
	id.slice(0, ID_LENGTH_MAX).replaceAll(BETWEEN_CLAUSES, BETWEEN_CLAUSES.toLowerCase());

/** Writes the key that accepts the regressions of one cause. Only if it would be too long for a design do they all share one clause. */
export function writeKey(regressions: readonly Costly[]): string {
	const clauses = groupBy(
		regressions,
		({id, costs = []}) => /^(?:failure|silent):/.exec(id)?.[0] ?? writeTerms(costs, Infinity),
	);
	const keys = [[...clauses.values()], [regressions]].flatMap(all =>
		LIST_LENGTHS.map(lengthMax =>
			all.map(one => writeClause(one, lengthMax)).join(BETWEEN_CLAUSES),
		),
	);
	return keys.find(key => JSON.stringify(key).length <= KEY_LENGTH_MAX) ?? keys.at(-1) ?? '';
}

const writeClause = (regressions: readonly Costly[], lengthMax: number): string =>
	writeList(regressions.map(shortId), BETWEEN_IDS, lengthMax) +
	ARROW +
	writeTerms(
		regressions.flatMap(({costs = []}) => costs),
		lengthMax,
	);

const largestFirst = (costs: readonly Cost[]): readonly Cost[] =>
	costs.toSorted((a, b) => b.amount - a.amount || 0);

function writeTerms(costs: readonly Cost[], lengthMax: number): string {
	const largest = uniqBy(largestFirst(costs), ({measure, subject}) => `${measure} ${subject}`);
	return [...groupBy(largest, termOf).values()]
		.sort(([a], [b]) => Number(a.subject === '') - Number(b.subject === ''))
		.map(same => {
			const subjects = same.map(({subject}) => subject).sort(naturalOrder);
			const names = writeList(subjects, BETWEEN_SUBJECTS, lengthMax);
			return (names && names + BEFORE_AMOUNT) + formatAmount(same[0]);
		})
		.join(BETWEEN_TERMS);
}

/** Amounts within this factor share a term, since no two guests restart in the same time, and no two paths are equally long. */
const SPREADS: Partial<Record<Measure, number>> = {
	outage: 2,
	estimate: CLEAR_GROWTH,
	size: CLEAR_GROWTH,
	shortage: CLEAR_GROWTH,
};

function termOf({subject, measure, amount}: Cost): string {
	const factor = SPREADS[measure];
	const step = factor === undefined ? amount : Math.floor(Math.log2(amount) / Math.log2(factor));
	return [subject === '', measure, step].join();
}

function writeList(items: readonly string[], separator: string, lengthMax: number): string {
	const whole = [items, nameRanges(items)]
		.map(list => list.join(separator))
		.find(text => text.length <= lengthMax);
	let length = 0;
	const named = items.filter((item, index) => {
		length += item.length + separator.length;
		return index === 0 || length <= lengthMax;
	});
	const more = items.length - named.length;
	return whole ?? named.join(separator) + (more > 0 ? ` and ${more} more` : '');
}

/** An item may hold the separator, so a list is searched and not split. */
function readList(text: string, separator: string) {
	const [, named = text, more = 0] = /^(.*) and (\d+) more$/s.exec(text) ?? [];
	const ranges = named.split(separator).map(entry => entry.split(' to '));
	const has = (item: string): boolean =>
		(separator + named + separator).includes(separator + item + separator) ||
		ranges.some(range => isInRange(item, range));
	return {has, more: Number(more)};
}

const withoutNumber = (name: string): string => name.replace(/\d+(?=\D*$)/, '');

const isInRange = (item: string, [first = '', last]: readonly string[]): boolean =>
	last !== undefined &&
	[first, last].every(end => withoutNumber(end) === withoutNumber(item)) &&
	naturalOrder(first, item) <= 0 &&
	naturalOrder(item, last) <= 0;

type Clause = {
	readonly names: (regression: Costly) => boolean;
	/** Returns those of one cause's regressions that it accepts. */
	readonly listCovered: <One extends Costly>(cause: readonly One[]) => readonly One[];
};

/** The list is empty if the key names no subjects and amounts. `aliasOf` gives another id by which a key may name a regression. */
export function readKey(stored: string, aliasOf = (id: string): string => id): readonly Clause[] {
	const key = migrateAcceptanceKey(stored);
	const parts = key.split(BETWEEN_CLAUSES);
	// A stored key may hold the separator in a command.
	return (parts.every(part => part.includes(ARROW)) ? parts : [key]).flatMap(clause => {
		const [head, terms] = splitAtLast(clause, ARROW);
		const ids = readList(
			head.replaceAll(BETWEEN_CLAUSES, BETWEEN_CLAUSES.toLowerCase()),
			BETWEEN_IDS,
		);
		const names: Clause['names'] = ({id}) =>
			[id, aliasOf(id)].some(one => ids.has(shortId({id: one})));
		const listCovered: Clause['listCovered'] = cause => {
			const named = cause.filter(names);
			// The ids that it only counts are of the same cause, and first of all of the same kind.
			const others = cause
				.filter(one => one.costs !== undefined && !names(one))
				.sort((a, b) => Number(isLike(b, named)) - Number(isLike(a, named)));
			const meant = named.length === 0 ? [] : [...named, ...others.slice(0, ids.more)];
			const isCovered = findCoveredCosts(
				terms,
				meant.flatMap(({costs = []}) => costs),
			);
			return meant.filter(({costs}) => costs?.every(isCovered) === true);
		};
		return head === '' ? [] : {names, listCovered};
	});
}

const kindOf = ({id}: Costly): string => id.slice(0, id.indexOf(':') + 1);

const isLike = (one: Costly, others: readonly Costly[]): boolean =>
	others.some(other => kindOf(other) === kindOf(one));

/** A subject that no term names takes a place in the count of the smallest term that covers it. */
function findCoveredCosts(text: string, costs: readonly Cost[]): (cost: Cost) => boolean {
	const terms = text.split(BETWEEN_TERMS).map(term => {
		const [subjects, amount] = splitAtLast(term, BEFORE_AMOUNT);
		return {...readList(subjects, BETWEEN_SUBJECTS), amount, counted: new Set<string>()};
	});
	const isCovered = (cost: Cost): boolean =>
		terms.some(
			({has, counted, amount}) =>
				(counted.has(cost.subject) || has(cost.subject)) && isWithinAmount(cost, amount),
		);
	for (const cost of largestFirst(costs)) {
		if (!isCovered(cost)) {
			terms
				.findLast(({counted, more, amount}) => counted.size < more && isWithinAmount(cost, amount))
				?.counted.add(cost.subject);
		}
	}
	return isCovered;
}

/** The first part is empty if the text lacks the separator. */
function splitAtLast(text: string, separator: string): readonly [string, string] {
	const index = text.lastIndexOf(separator);
	return index < 0 ? ['', text] : [text.slice(0, index), text.slice(index + separator.length)];
}
