import {checkBlockers, listBlockingChanges} from '../../src/app/compare/blockers.ts';
import type {Compared} from '../../src/judge/scoring/judge.ts';

/** The checks that stop a pipeline. */
export const blockingChecks = (baseline: Compared, result: Compared) =>
	checkBlockers(listBlockingChanges({result: baseline}, {result}), result);
