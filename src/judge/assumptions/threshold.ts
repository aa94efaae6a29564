/** Finds where an answer changes between a guess's typical value and the unfavourable end of its range. */
import {formatDurationMs} from '../../core/units.ts';
import type {Requirement} from '../../model/network/network.types.ts';

/** The number of bisection steps, which gives two significant digits over the widest range. */
const HALVINGS = 10;

/** Bisects on a log scale for the largest value at which the condition holds, to two significant digits. It must hold at `good`, and 0 < good < bad. */
export function bisectThreshold(
	good: number,
	bad: number,
	holds: (value: number) => boolean,
): number {
	let [held, missed] = [good, bad];
	for (let step = 0; step < HALVINGS && rounded(held) !== rounded(missed); step += 1) {
		const middle = Math.sqrt(held * missed);
		[held, missed] = holds(middle) ? [middle, missed] : [held, middle];
	}
	return Math.max(good, rounded(held));
}

/** Rounds down to two significant digits, so that the figure shown still holds. */
function rounded(value: number): number {
	const step = 10 ** (Math.floor(Math.log10(value)) - 1);
	return Number((Math.floor(value / step) * step).toPrecision(2));
}

export const roundTripsStay = ({value}: Requirement): string =>
	`Round trips stay below ${formatDurationMs(value)}`;
