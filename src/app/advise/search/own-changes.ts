/**
 * A fix belongs to its failure. One repair often serves several findings, and the failures of one finding may need different parts of it. This
 * finds out which changes each of them needs, by leaving one out at a time.
 */
import {difference} from 'es-toolkit/array';
import {dataLostMsOf} from '../../../outcome/disruptions.ts';
import type {DesignAsWritten, Proposal} from '../../../judge/advice/_change.ts';
import {checkItem} from '../../../judge/advice/_problems.ts';
import {purchaseWeightOf} from '../../../judge/advice/_purchase.ts';
import {findCheck} from '../../../judge/checks/index.ts';
import {judgeForecast} from '../../../judge/impact/row.ts';
import {buildImpactTable} from '../../../judge/impact/table.ts';
import {evaluateCheck} from '../../../judge/scoring/evaluate-check.ts';
import type {Finding} from '../../../judge/scoring/findings/schema.ts';
import {isOfKind} from '../../../model/network/failure-ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {tableFailuresOf} from '../../../outcome/catalogue/failures.ts';
import {forecastFailures} from '../../../outcome/forecast/forecast.ts';
import type {Row} from '../../../outcome/row.schema.ts';
import {consequenceOf, isNoticed} from '../../../outcome/severity.ts';
import {findCounterpartFinding, isGoodEnough, makesSmaller} from '../effects/repair-outcome.ts';
import {applyChanges, type RepairSearch, type Variant, withChanges} from './search.ts';
import {hasId} from '../../../core/named-items.ts';

/** What a finding is about in a design, by the id of each failure or of its check. Equal outcomes have equal texts. */
type Outcomes = ReadonlyMap<string, string>;

/** Returns a repair without the changes that only other findings need. The `own` changes were made for this one, and stay. */
export function withOwnChanges(
	search: RepairSearch,
	finding: Finding,
	{repaired, own}: {readonly repaired: Variant; readonly own: readonly Proposal[]},
): Variant {
	const {proposals} = repaired;
	const isOwn = (change: Proposal): boolean => hasId(own, change.id);
	if (proposals.length < 2 || proposals.every(isOwn)) {
		return repaired;
	}
	const {judgement} = search.base;
	const counterpart = findCounterpartFinding(finding, judgement) ?? finding;
	const outcomesWith = createOutcomeReader(search, finding);
	const ids = [...(outcomesWith([])?.keys() ?? [])];
	const needed = listNeededChanges(proposals, {ids, outcomesWith, isOwn});
	const smaller = needed === proposals ? undefined : withChanges(search, needed);
	// A change may be there only to undo the side effect of another.
	const helps = isGoodEnough(counterpart, judgement, repaired.judgement)
		? isGoodEnough
		: makesSmaller;
	return smaller !== undefined && helps(counterpart, judgement, smaller.judgement)
		? smaller
		: repaired;
}

/** Names the changes of each failure that needs only some of a repair. A change that no failure needs undoes a side effect, so all of them get it. */
export function findChangesByFailure(
	search: RepairSearch,
	finding: Finding,
	{proposals}: Variant,
): Pick<Finding, 'repairByFailure'> {
	if (proposals.length < 2 || finding.failures.length < 2) {
		return {};
	}
	const outcomesWith = createOutcomeReader(search, finding);
	const needs = finding.failures.map(id => ({
		id,
		needed: listNeededChanges(proposals, {ids: [id], outcomesWith}),
	}));
	const wanted = new Set(needs.flatMap(({needed}) => needed));
	const entries = needs.flatMap(({id, needed}) => {
		const changes = proposals.filter(change => needed.includes(change) || !wanted.has(change));
		return changes.length < proposals.length ? [[id, changes.map(({id}) => id)] as const] : [];
	});
	return entries.length === 0 ? {} : {repairByFailure: Object.fromEntries(entries)};
}

type Purpose = {
	readonly ids: readonly string[];
	/** Returns `undefined` if the changes do not fit the design. */
	readonly outcomesWith: (changes: readonly Proposal[]) => Outcomes | undefined;
	readonly isOwn?: (change: Proposal) => boolean;
};

/** The dearest change is the first to go. All stay if they replace a failed part, or if the forecast cannot see what they do. */
function listNeededChanges(changes: readonly Proposal[], purpose: Purpose): readonly Proposal[] {
	const {ids, outcomesWith, isOwn} = purpose;
	const whole = outcomesWith(changes);
	const doesTheSame = (others: readonly Proposal[]): boolean => {
		const outcomes = outcomesWith(others);
		return ids.every(id => whole?.has(id) === true && outcomes?.get(id) === whole.get(id));
	};
	const spare = (doesTheSame([]) ? [] : changes)
		.toSorted((a, b) => purchaseWeightOf(b.purchase) - purchaseWeightOf(a.purchase))
		.find(change => isOwn?.(change) !== true && doesTheSame(difference(changes, [change])));
	return spare === undefined ? changes : listNeededChanges(difference(changes, [spare]), purpose);
}

/** Forecasts only what the finding is about, which is much faster than a judgement. */
function createOutcomeReader(
	search: RepairSearch,
	{id, failures}: Finding,
): Purpose['outcomesWith'] {
	const check = findCheck(id);
	const outcomesIn = (design: DesignAsWritten): Outcomes => {
		const {network} = design;
		const rows =
			search.variants.get(design)?.judgement.consequences ?? forecastRows(network, failures);
		const outcomes = new Map(
			rows.filter(row => failures.includes(row.id)).map(row => [row.id, summariseRow(row)]),
		);
		// A cold start or a pair of failures has a row only while it does harm.
		for (const failure of failures.filter(other => isOfKind(other, 'cold-start', 'together'))) {
			outcomes.set(failure, outcomes.get(failure) ?? 'survived');
		}
		if (check !== undefined) {
			const outcome = evaluateCheck(check, {network, runs: []});
			outcomes.set(id, outcome.status === 'fail' ? checkItem({...outcome, id}) : outcome.status);
		}
		return outcomes;
	};
	const known = new Map<string, Outcomes | undefined>();
	return changes => {
		const key = String(changes.map(({id}) => id));
		if (!known.has(key)) {
			const design = applyChanges(search, changes)?.design;
			known.set(key, design && outcomesIn(design));
		}
		return known.get(key);
	};
}

function forecastRows(network: Network, ids: readonly string[]): readonly Row[] {
	const failures = tableFailuresOf(network).filter(({id}) => ids.includes(id));
	if (failures.length < ids.length) {
		return buildImpactTable(network, []) ?? [];
	}
	return ids.length === 0
		? []
		: (forecastFailures(network, failures) ?? []).map(forecast => judgeForecast(network, forecast));
}

/** Causes and exact times are left out, since a renamed port or a second more is no other outcome. */
function summariseRow({status, outcome}: Row): string {
	const states = outcome.disruptions
		.filter(isNoticed)
		.flatMap(entry =>
			entry.ids.map(id => `${id} ${entry.state} ${consequenceOf(entry)} ${dataLostMsOf(entry)}`),
		);
	return String([status, ...states.sort()]);
}
