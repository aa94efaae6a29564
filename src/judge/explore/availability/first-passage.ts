/** Computes the mean time until a continuous-time Markov chain ends. */
import type {BigNumber} from 'mathjs';
import mathjs from 'mathjs/lib/browser/math.js';

export type MarkovChain = {
	/** `rates[from][to]` is the rate of that transition. The rate from a state to itself is ignored. */
	readonly rates: readonly (readonly number[])[];
	/** For each state, the rate at which the chain ends from there. */
	readonly endingRates: readonly number[];
};

/**
 * Repairs are up to 10¹⁰ times quicker than failures, so the equations lose twenty digits for two failures at once, and a double has only
 * sixteen. Values below the tolerances count as zero.
 */
const PRECISION = {precision: 64, relTol: 1e-50, absTol: 1e-60};

/** The ordering for mathjs's `slu` that keeps the factors sparse, by the pattern of the matrix plus its transpose. */
const ORDER_BY_SUM = 1;
/** A pivot on the diagonal is taken unless it is that much smaller than the largest of its column. */
const PIVOT_THRESHOLD = 0.001;

const math = mathjs.create(PRECISION);

/**
 * Returns the mean time from the first state to the end, in the inverse unit of the rates. It is infinite if the chain never ends.
 *
 * Each state gives one equation: rate out × time from here − Σ rate to a state × time from there = 1.
 */
export function meanTimeToEnd({rates, endingRates}: MarkovChain): number {
	if (endingRates.every(rate => rate === 0)) {
		return Infinity;
	}
	const matrix = math.sparse([[math.bignumber(0)]]).resize([rates.length, rates.length], 0);
	for (const [state, row] of rates.entries()) {
		let out = math.bignumber(endingRates[state] ?? 0);
		for (const [to, rate] of row.entries()) {
			if (to !== state && rate !== 0) {
				out = out.plus(rate);
				matrix.set([state, to], math.bignumber(rate).negated());
			}
		}
		matrix.set([state, state], out);
	}
	const factors = math.slu(matrix, ORDER_BY_SUM, PIVOT_THRESHOLD);
	const times = math.lusolve(
		factors,
		rates.map(() => math.bignumber(1)),
	);
	return math.number(times.get([0, 0]) as BigNumber);
}
