/** Finds the checks that got worse: by their status, by a figure, or for one of their subjects, so that one part's flaw hides no other's. */
import {uniqBy} from 'es-toolkit/array';
import {maxOf} from '../../core/lists.ts';
import type {Network} from '../../model/network/network.types.ts';
import {failsFor, STATUS_RANKS, statusCost, WHOLE_CLUSTER} from '../checks/_costs.ts';
import type {Cost} from '../checks/check.types.ts';
import {findCheck} from '../checks/index.ts';
import {isNoted} from '../scoring/findings/read.ts';
import type {Compared} from '../scoring/judge.ts';
import type {CheckResult} from '../scoring/result.types.ts';
import {findRises, isClearlyMore} from './amounts.ts';
import type {IdentifiedChange, WithNetwork} from './change.types.ts';
import {nameEarlierParts} from './part-names.ts';
import {findById} from '../../core/named-items.ts';

type WorseCheck = {
	readonly check: CheckResult;
	/** The earlier result, unless the earlier judgement lacks the check. */
	readonly old: CheckResult | undefined;
	/** Whether the check failed before too, and now fails by more or for further subjects. */
	readonly isLarger: boolean;
	/** If it failed before too: the costs of the subjects that are worse off. */
	readonly worseSubjects: readonly Cost[];
};

type Side = {readonly result: Compared; readonly network?: Network | undefined};

/** A check that the earlier judgement lacks counts if it does not pass. Subjects are compared only if both designs are known. */
export const findWorseChecks = (
	before: Side,
	after: Side,
): readonly IdentifiedChange<WorseCheck>[] =>
	after.result.checks.flatMap(check => {
		const old = findById(before.result.checks, check.id);
		const status = check.status === 'fail' ? 'fail' : 'unknown';
		const isWorse = hasWorseStatus(old, check);
		const figures = isWorse ? listFigures(check) : findRises(listFigures(old), listFigures(check));
		const subjects = compareSubjects([old, check], before, after);
		const worseSubjects = subjects && rankOf(check) === rankOf(old) ? subjects.rises : [];
		// The subjects imply the status, and say more than their count.
		const costs = subjects
			? [...subjects.toAccept, ...figures.filter(({measure}) => measure !== 'count')]
			: [...figures, ...(isWorse ? [statusCost(status)] : [])];
		return isWorse || figures.length + worseSubjects.length > 0
			? {id: check.id, status, check, old, isLarger: !isWorse, worseSubjects, costs}
			: [];
	});

const hasWorseStatus = (old: CheckResult | undefined, check: CheckResult): boolean =>
	rankOf(check) > rankOf(old) || (check.status === 'fail' && check.gate && old?.gate === false);

const isKnown = (side: Side): side is WithNetwork => side.network !== undefined;

/** A note blocks nothing, so it ranks with a pass, as does a check that does not apply. */
const rankOf = (check: CheckResult | undefined): number =>
	(check?.status === 'fail' || check?.status === 'unknown') && !isNoted(check)
		? STATUS_RANKS[check.status]
		: 0;

const fails = (check: CheckResult | undefined): check is CheckResult =>
	rankOf(check) === STATUS_RANKS.fail;

/** Lists the figures of a check that fails. */
export function listFigures(check: CheckResult | undefined): readonly Cost[] {
	if (!fails(check)) {
		return [];
	}
	const {id, values, evidence} = check;
	const {figures = {}} = findCheck(id) ?? {};
	return typeof figures === 'function'
		? figures(values)
		: Object.entries(figures).flatMap(([subject, measure]) => {
				const amount = values[subject];
				return typeof amount === 'number' ? {subject, measure, amount, evidence} : [];
			});
}

/**
 * Compares each subject with itself, under its earlier name. One that came with a new node or guest counts only if it costs more than any subject did,
 * because it shares a flaw that the design had already. `toAccept` is what an acceptance has to name.
 */
function compareSubjects(
	[old, check]: readonly [CheckResult | undefined, CheckResult],
	before: Side,
	after: Side,
) {
	const costs = after.network && listSubjectCosts(after.network, check);
	if (!costs || !isKnown(before) || !isKnown(after)) {
		return undefined;
	}
	const earlier = listSubjectCosts(before.network, old) ?? [];
	const amounts = new Map(earlier.map(cost => [keyOf(cost), cost.amount]));
	const earlierName = nameEarlierParts(before)(after);
	const compared = costs.map(cost => {
		const parts = partsOf(cost).map(earlierName);
		const was = amounts.get(keyOf(cost, parts));
		const shared = parts.includes(undefined)
			? earlier.flatMap(({measure, amount}) => (measure === cost.measure ? amount : []))
			: [];
		const isComparable = cost.evidence === undefined || cost.evidence === old?.evidence;
		const isRise = isComparable && isClearlyMore(cost, was ?? maxOf(shared, cost.was ?? -Infinity));
		return {...cost, was, isRise};
	});
	const news = compared.filter(({isRise, was}) => isRise || was === undefined);
	return {
		rises: compared.filter(({isRise}) => isRise),
		toAccept: [news, costs].find(({length}) => length > 0) ?? failsFor([WHOLE_CLUSTER]),
	};
}

const partsOf = ({subject, parts = [subject]}: Cost): readonly string[] => parts;

const keyOf = (cost: Cost, parts: readonly (string | undefined)[] = partsOf(cost)): string =>
	[cost.measure, cost.pattern, parts.map(String).sort()].join();

/** Returns the largest cost of each subject, or `null` if the check does not fail or has no subjects. */
function listSubjectCosts(network: Network, check: CheckResult | undefined) {
	const listCosts = check && findCheck(check.id)?.costs;
	return fails(check) && typeof listCosts === 'function'
		? uniqBy(
				listCosts(network, check).toSorted((a, b) => b.amount - a.amount || 0),
				cost => keyOf(cost),
			)
		: null;
}
