/** Applies a design's `acceptRegressions`. An entry counts only if it is new or reworded since the baseline, so that it cannot cover a later edit. */
import type {DesignChange} from '../../judge/scoring/changes/change.types.ts';
import {REQUIRED_FAILURES_CHECK} from '../../judge/scoring/findings/of-failures.ts';
import type {Blocker} from '../../judge/scoring/pipeline.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {regressionsOf} from '../../report/summary/regressions.ts';
import {failureBlockers, joinFailures, NAMED_FAILURES_MAX} from './blockers.ts';

export type Worse = {
	readonly blockers: readonly Blocker[];
	readonly changes: readonly DesignChange[];
};

/**
 * Returns the blockers that no entry accepts (`left`), the ids that an entry could still accept (`acceptable`), what the entries have accepted
 * (`accepted`), and the entries that accept nothing (`unusedEntries`).
 */
export function acceptRegressions({blockers, changes}: Worse, baseline: Result, result: Result) {
	const [earlier, entries] = [readEntries(baseline), readEntries(result)];
	const isAdded = (id: string): boolean => entries.has(id) && entries.get(id) !== earlier.get(id);
	// A test without an answer may hide anything, so nobody can accept it.
	const candidates = regressionsOf(result, blockers).filter(
		({id, status}) =>
			status === 'fail' ||
			id === REQUIRED_FAILURES_CHECK ||
			changes.some(change => change.id === id),
	);
	const chosen = candidates.filter(({id}) => isAdded(id));
	// One blocker stands for all failures that cost more, and each of them can be accepted alone.
	const failures = failureBlockers(changes);
	const open = failures.filter(({id}) => !isAdded(id));
	const left = blockers
		.filter(blocker => !chosen.some(({parts}) => parts.includes(blocker)))
		.flatMap(blocker =>
			blocker.id === REQUIRED_FAILURES_CHECK && open.length < failures.length
				? joinFailures(open)
				: blocker,
		);
	const isListed = failures.length > 0 && open.length <= NAMED_FAILURES_MAX;
	const acceptable = candidates
		.filter(({id}) => !isAdded(id))
		.flatMap(({id}) =>
			id === REQUIRED_FAILURES_CHECK && isListed ? open.map(failure => failure.id) : id,
		);
	const accepted = [...chosen, ...failures].flatMap(({id, status, reason}) =>
		isAdded(id) ? {id, status, reason, because: entries.get(id) ?? ''} : [],
	);
	const unusedEntries = [...entries.keys()]
		.filter(key => accepted.every(({id}) => id !== key))
		.map(id => ({id, isInBaseline: !isAdded(id)}));
	return {
		left,
		...(acceptable.length > 0 && {acceptable: [...new Set(acceptable)]}),
		...(entries.size > 0 && {accepted, unusedEntries}),
	};
}

const readEntries = ({requirements}: Result): ReadonlyMap<string, string> =>
	new Map(
		Object.entries(requirements?.acceptRegressions ?? {}).map(([id, why]) => [id, why.trim()]),
	);
