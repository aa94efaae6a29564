/** Which of several changes brings a harm, so that a step names no drawback of another step, and none that the design had before. */
import {findById, hasId} from '../../../core/named-items.ts';
import type {Proposal} from '../../../judge/advice/_change.ts';
import type {Judgement} from '../../../judge/scoring/judge.ts';
import type {CheckResult} from '../../../judge/scoring/result.types.ts';
import type {Row} from '../../../outcome/row.schema.ts';
import {describeHigherCost} from '../../../report/comparison/higher-cost.ts';
import {findRepairHarm, type RepairHarm} from '../effects/harm.ts';
import type {RepairStep} from '../plan/repair-steps.ts';

/** Figures that differ by less than this share are the same risk, as 22.9 and 23.1 ms are. */
const SAME_SHARE = 0.05;

/** The harm of some changes, without the findings whose checks already said the same before them. */
export function findNewHarm(
	before: Judgement,
	after: Judgement,
	describedRows: readonly Row[],
): RepairHarm {
	const {failures, findings} = findRepairHarm(before, after, describedRows);
	const isAsBefore = (id: string): boolean => {
		const [old, now] = [findById(before.checks, id), findById(after.checks, id)];
		return old !== undefined && now !== undefined && saysTheSame(old, now);
	};
	return {failures, findings: findings.filter(({id}) => !isAsBefore(id))};
}

/** Counts must not differ at all, so figures are compared only if the check has a measured one. */
function saysTheSame(old: CheckResult, now: CheckResult): boolean {
	const values = Object.entries(now.values);
	const haveSameValues = values.every(([key, value]) => {
		const was = old.values[key];
		return typeof value === 'number' && typeof was === 'number'
			? Math.abs(value - was) <= SAME_SHARE * was
			: value === was;
	});
	const hasFraction = values.some(
		([, value]) => typeof value === 'number' && !Number.isInteger(value),
	);
	return (
		old.status === now.status &&
		old.gate === now.gate &&
		(old.reason === now.reason || (hasFraction && haveSameValues))
	);
}

type Changes = {readonly steps: readonly RepairStep[]; readonly describedRows: readonly Row[]};

/**
 * Keeps that part of the steps' harm which this change brings. That is the change from which on the forecast shows the harm as it is at the end.
 * What no forecast shows goes to the last change, which says it of all.
 */
export function keepHarmOf(
	proposal: Proposal,
	{failures, findings}: RepairHarm,
	{steps, describedRows}: Changes,
): RepairHarm {
	const [first] = steps;
	if (first === undefined || failures.length + findings.length === 0) {
		return {failures, findings};
	}
	const proposals = steps.flatMap(step => step.proposals);
	const harms = steps
		.flatMap(({between, after}) => [...between, after])
		.map(
			variant => variant && findNewHarm(first.before.judgement, variant.judgement, describedRows),
		);
	const costIn = (harm: RepairHarm | undefined, id: string): string | undefined => {
		const row = findById(harm?.failures ?? [], id);
		return row && describeHigherCost(row.old, row);
	};
	const isBroughtHere = (shows: (harm: RepairHarm) => boolean): boolean => {
		const since = harms.findLastIndex(harm => harm === undefined || !shows(harm)) + 1;
		return proposal === (proposals[since] ?? proposals.at(-1));
	};
	const own = failures.filter(({id}) => {
		const cost = costIn(harms.at(-1), id);
		return isBroughtHere(harm => cost !== undefined && costIn(harm, id) === cost);
	});
	const hasOthers = proposals.length > 1;
	const forecastRisks = harms.at(-1)?.findings ?? [];
	return {
		failures: own,
		findings: findings.filter(({id}) => isBroughtHere(harm => hasId(harm.findings, id))),
		isOfAllSteps: hasOthers && own.some(({id}) => costIn(harms.at(-1), id) === undefined),
		risksOfAllSteps: hasOthers ? findings.filter(({id}) => !hasId(forecastRisks, id)) : [],
	};
}
