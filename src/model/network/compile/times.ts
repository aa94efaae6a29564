/** The section `times`, by the ids of the assumptions that it replaces. */
import {parseDurationMs} from '../../../core/units.ts';
import type {Network} from '../network.types.ts';
import {TIME_ASSUMPTIONS} from '../times.ts';
import {reportMistake, type Compilation} from './compilation.ts';

/** Runs wait for these times, so a wrong unit would keep them busy for days. */
const TIME_MS_MAX = 3_600_000;

export function compileTimes(compilation: Compilation): Pick<Network, 'times'> {
	const stated = Object.entries(compilation.spec.times ?? {}).flatMap(([name, text = '']) => {
		const durationMs = parseDurationMs(text) ?? 0;
		if (durationMs > TIME_MS_MAX) {
			reportMistake(compilation, ['times', name], {
				code: 'out-of-range',
				message: `A time of ${text} is out of range.`,
				remedy: 'Write a duration of at most 1h.',
			});
		}
		return Object.entries(TIME_ASSUMPTIONS)
			.filter(([, {key}]) => key === `times.${name}`)
			.map(([id]) => [id, durationMs] as const);
	});
	return stated.length === 0 ? {} : {times: Object.fromEntries(stated)};
}
