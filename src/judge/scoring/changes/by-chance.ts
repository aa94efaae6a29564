/** Tells a failure that an edit has brought from one that both designs have with some seeds. */
import {sum} from '../../../core/lists.ts';
import type {Result} from '../result.types.ts';

/** How often one failure occurred in each design, with the same seeds. */
export type Tally = {readonly seeds: number; readonly before: number; readonly after: number};

/** Rates that differ by less than this count as the same. It is a guess. */
const SAME_RATE_GAP = 0.1;

/** How seldom chance alone may cause a difference that counts. It is stricter while there are more seeds to come, since each look is a further try. */
const CHANCE_MAX = {meanwhile: 0.01, atLast: 0.05};

/** Returns `null` if it takes more seeds to tell. */
export function isWorseSoFar(tally: Tally): boolean | null {
	const {seeds, before, after} = tally;
	if (chanceOf(tally) < CHANCE_MAX.meanwhile) {
		return true;
	}
	return before > 0 && after - before < SAME_RATE_GAP * seeds ? false : null;
}

/** A failure that the baseline has not shown with any seed is worse, however rare it is. */
export const isWorseAtLast = (tally: Tally): boolean =>
	isWorseSoFar(tally) ?? (tally.before === 0 || chanceOf(tally) < CHANCE_MAX.atLast);

/** Fisher's exact test, one-sided: the chance that at least so many of all failures fall to the changed design, if the two are alike. */
function chanceOf({seeds, before, after}: Tally): number {
	const failures = before + after;
	const ways = Array.from(
		{length: before + 1},
		(_, left) => choose(seeds, left) * choose(seeds, failures - left),
	);
	return sum(ways) / choose(2 * seeds, failures);
}

const choose = (all: number, some: number): number =>
	Array.from({length: some}, (_, index) => (all - index) / (index + 1)).reduce((a, b) => a * b, 1);

/** What further seeds have shown of a result's failures. */
export type BySeeds = {
	/** Whether an expectation that was not met is worse than in the baseline, by its id as a blocker. */
	readonly isWorse: ReadonlyMap<string, boolean>;
	/** The result with a passing run in place of each that failed by chance. Its checks and findings are compared. */
	readonly steady: Result;
};
