/** Judges a change by one check or a few failures, which is much faster than a forecast. */
import {uniq} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import {forecastCausesByFailure} from '../../../judge/advice/_caused-losses.ts';
import type {DesignAsWritten} from '../../../judge/advice/_change.ts';
import {checkItem, type ProblemToRepair} from '../../../judge/advice/_problems.ts';
import {findCheck} from '../../../judge/checks/index.ts';
import {evaluateCheck} from '../../../judge/scoring/evaluate-check.ts';
import {failureKind, isOfKind} from '../../../model/network/failure-ids.ts';

/** Failures of one kind, such as the cables of identical nodes, mostly have the same outcome. A first look samples only this many. */
const FAILURES_OF_A_KIND_MAX = 4;

/**
 * Says how much of a problem a changed design solves. Cold starts and pairs of failures need a full forecast, and count as solved until then. With
 * `isRequired`, it is enough that the problem no longer blocks.
 */
export function firstLook(
	{problem, isRequired}: {readonly problem: ProblemToRepair; readonly isRequired: boolean},
	{network}: DesignAsWritten,
): 'useless' | 'partial' | 'solved' {
	const check = findCheck(problem.cause);
	if (check !== undefined) {
		const outcome = evaluateCheck(check, {network, runs: []});
		if (outcome.status !== 'fail' || (outcome.isNote === true && problem.isNote !== true)) {
			return 'solved';
		}
		if (problem.items.includes(checkItem({...outcome, id: check.id}))) {
			return 'useless';
		}
		return isRequired && !(outcome.gate ?? check.gate) ? 'solved' : 'partial';
	}
	// `after` is `null` for a cold start, and `together` is the kind of a pair of failures.
	const ids = problem.losses.flatMap(({id, after}) =>
		after === null || isOfKind(id, 'together') ? [] : id,
	);
	const sample = [...groupBy(uniq(ids), id => failureKind({id})).values()].flatMap(sameKind =>
		sameKind.slice(0, FAILURES_OF_A_KIND_MAX),
	);
	const causes =
		sample.length === 0 ? [] : forecastCausesByFailure(network, sample, isRequired).values();
	const unsolved = [...causes].filter(left => left.some(cause => cause === problem.cause));
	if (unsolved.length === 0) {
		return 'solved';
	}
	return unsolved.length === sample.length ? 'useless' : 'partial';
}
