/** Grades the simulator's times against the lab's. */
import type {Times} from './timed.types.ts';

export type Grade = 'agrees' | 'too hopeful' | 'too gloomy';

/** The lab clearly differs if it lies outside the range of the simulator's seeds by a quarter and five seconds. */
const MARGIN = {ratio: 0.25, seconds: 5};

export function gradeOf(lab: Times, seeds: readonly Times[]): Grade {
	const ranges = rangesOf(lab, seeds);
	if (ranges.some(({real, high}) => real > high * (1 + MARGIN.ratio) + MARGIN.seconds)) {
		return 'too hopeful';
	}
	return ranges.some(({real, low}) => real < low * (1 - MARGIN.ratio) - MARGIN.seconds)
		? 'too gloomy'
		: 'agrees';
}

/** The lab's times, each with the simulator's range in brackets. Those that are zero in both are left out. */
export function timesText(lab: Times, seeds: readonly Times[]): string {
	return rangesOf(lab, seeds)
		.flatMap(range => {
			const [real, from, to] = [range.real, range.low, range.high].map(Math.round);
			return real === 0 && to === 0 ? [] : `${range.measure} ${real} s (${from} to ${to})`;
		})
		.join(', ');
}

function rangesOf(lab: Times, seeds: readonly Times[]) {
	return Object.entries(lab).map(([measure, real]) => {
		const values = seeds.map(times => times[measure] ?? 0);
		return {measure, real, low: Math.min(...values), high: Math.max(...values)};
	});
}
