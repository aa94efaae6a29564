/** Finds the checks that got worse between two judgements. */
import {findCheck} from '../../checks/index.ts';
import {
	type Cost,
	findRises,
	type IdentifiedChange,
	statusCost,
} from '../../impact/changes/index.ts';
import {isNoted} from '../findings/read.ts';
import type {Compared} from '../judge.ts';
import type {CheckResult} from '../result.types.ts';

export type WorseCheck = {
	readonly check: CheckResult;
	/** The earlier result, unless the earlier judgement lacks the check. */
	readonly old: CheckResult | undefined;
	/** Whether the check failed before too, and the figure by which it fails has grown. */
	readonly isLarger: boolean;
};

/** Lists the checks with a worse status or a clearly larger figure. A check that the earlier judgement lacks counts if it does not pass. */
export function findWorseChecks(
	before: Compared,
	after: Compared,
): readonly IdentifiedChange<WorseCheck>[] {
	return after.checks.flatMap(check => {
		const old = before.checks.find(({id}) => id === check.id);
		const status = check.status === 'fail' ? 'fail' : 'unknown';
		const isNowMandatory = status === 'fail' && check.gate && old?.gate === false;
		const isWorse = isNowMandatory || rankOf(check) > (old ? rankOf(old) : 0);
		const costs = isWorse
			? [statusCost(status), ...listFigures(check)]
			: findLargerFigures(old, check);
		return costs.length > 0 ? {id: check.id, status, check, old, isLarger: !isWorse, costs} : [];
	});
}

/** A note blocks nothing, so it ranks with a pass, as does a check that does not apply. */
function rankOf(check: CheckResult): number {
	const {status} = check;
	return (status === 'fail' || status === 'unknown') && !isNoted(check)
		? statusCost(status).amount
		: 0;
}

export const findLargerFigures = (
	old: CheckResult | undefined,
	check: CheckResult,
): readonly Cost[] => findRises(old ? listFigures(old) : [], listFigures(check));

/** Lists the figures of a check that fails. */
export function listFigures(check: CheckResult): readonly Cost[] {
	const {id, status, values, evidence} = check;
	const figures = status === 'fail' && !isNoted(check) ? (findCheck(id)?.figures ?? {}) : {};
	if (typeof figures === 'function') {
		return figures(values);
	}
	return Object.entries(figures).flatMap(([subject, measure]) => {
		const amount = values[subject];
		return typeof amount === 'number' ? {subject, measure, amount, evidence} : [];
	});
}
