/** Tells a failure that an edit has brought from one that both designs have with some seeds. */
import {sum} from '../../../core/lists.ts';

/** How often one failure occurred in each design, with the same seeds. */
export type Tally = {readonly seeds: number; readonly before: number; readonly after: number};

/** Whether a failure occurred with one seed. */
type Draw = readonly [before: boolean, after: boolean];

/** With the most seeds, a failure of every twentieth run stays unseen once in 700 times. The fewest show one that comes every time. */
export const SEEDS = {min: 8, max: 128};

/** Seeds are added until they rule out that a failure's rate has risen by this much. It is a guess. */
const RISE_MAX = 0.25;

/** The one-sided 95 % quantile of the normal distribution. */
const Z_95 = 1.645;

/** How seldom chance alone may cause a difference that counts. It is stricter while there are more seeds to come, since each look is a further try. */
const CHANCE_MAX = {meanwhile: 0.01, atLast: 0.05};

/** The numbers of seeds at which failures are weighed. They double at least once, and up to what the run can afford. */
export function looksUpTo(affordable: number): readonly number[] {
	const last = Math.min(SEEDS.max, Math.max(2 * SEEDS.min, affordable));
	return [...[1, 2, 4, 8].map(times => times * SEEDS.min).filter(count => count < last), last];
}

type Rule = {
	readonly looks: readonly number[];
	/** Such a failure is worse if the baseline has not shown it with any seed, however rare it is. */
	readonly isForbidden: boolean;
};

/** Decides one failure at the first look that can. Returns `null` if it takes more seeds. */
export function weigh(
	all: readonly Draw[],
	{looks, isForbidden}: Rule,
): (Tally & {readonly isWorse: boolean}) | null {
	const last = Math.max(...looks);
	// Eight seeds miss a rise from 75 to 100 % once in ten times, so they excuse only a run that is costly.
	const seedsMin = last >= SEEDS.max / 2 ? 2 * SEEDS.min : SEEDS.min;
	for (const seeds of looks.filter(count => count <= all.length)) {
		const draws = all.slice(0, seeds);
		const countOf = (side: 0 | 1): number => draws.filter(draw => draw[side]).length;
		const tally = {seeds, before: countOf(0), after: countOf(1)};
		const isNew = isForbidden && tally.before === 0;
		if (seeds === last) {
			return {...tally, isWorse: isNew || chanceOf(tally) < CHANCE_MAX.atLast};
		}
		const isWorse = chanceOf(tally) < CHANCE_MAX.meanwhile;
		if (
			isWorse ||
			(!isNew && tally.after > 0 && seeds >= seedsMin && riseAtMost(draws) < RISE_MAX)
		) {
			return {...tally, isWorse};
		}
	}
	return null;
}

/** The upper confidence limit for the difference of two paired rates. One draw is added to each side, so that few seeds give no certainty. */
function riseAtMost(draws: readonly Draw[]): number {
	const count = draws.length + 2;
	const rose = (draws.filter(([before, after]) => after && !before).length + 1) / count;
	const fell = (draws.filter(([before, after]) => before && !after).length + 1) / count;
	return rose - fell + Z_95 * Math.sqrt((rose + fell - (rose - fell) ** 2) / count);
}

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
