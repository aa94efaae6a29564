/** The idle round trip that `check` and a simulated `prove` both give, so that the two never differ at the edge of a limit. */
import {maxOf, sum} from '../../../core/lists.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Network, Requirement} from '../../../model/network/network.types.ts';
import {impairmentsOn, overlaysOn, pathFigures} from '../../../model/network/queries/figures.ts';
import type {Path} from '../../../model/network/queries/path.types.ts';
import {roundedMs} from '../_words.ts';
import {EXCESS_MS_MIN, isPinged, type LinkBudget, ringBudgets} from './_ranges.ts';

/** A probe's 64 bytes with their UDP, IP and Ethernet headers. */
const FRAME_BYTES = 106;

/** Quantiles of the normal distribution, which a sum of cables' jitter comes close to. At the tail they err on the slow side. */
const DEVIATIONS: Partial<Record<Requirement['statistic'], number>> = {
	p50: 0,
	p95: 1.68,
	p99: 2.33,
};

/** Forecasts a statistic of the slowest pair's round trips at the typical delays. It is 0 if no pair has a path. */
export function forecastRttMs(
	network: Network,
	statistic: Requirement['statistic'] = 'p99',
	budgets = ringBudgets(network),
): number {
	const deviations = DEVIATIONS[statistic];
	const figures = budgets.map(budget => {
		const {delayMs, jitterMsMax, deviationMs, wireMs} = splitTrip(network)(budget);
		// The jitter of a pinged path stands for the ping's tail, and the ping has its time on the wires already.
		const isSpread = deviations !== undefined && budget.pings.length === 0;
		const jitterMs = isSpread ? Math.min(jitterMsMax, deviations * deviationMs) : jitterMsMax;
		return delayMs + jitterMs + (wireMs < EXCESS_MS_MIN || isPinged(budget) ? 0 : wireMs);
	});
	return roundedMs(maxOf(figures, 0));
}

/** What the simulator adds at most in the switch, router or node at the end of each cable. A design's delays include that already. */
const FORWARDING_MS_MAX = 0.02;

/** Whether a simulated round trip shows something that the forecast lacks, such as a detour. The time on the wires is known only roughly. */
export function exceedsForecast(
	network: Network,
	rttMs: number,
	budgets = ringBudgets(network),
): boolean {
	return budgets.every(budget => {
		const {delayMs, jitterMsMax, wireMs, cableCount} = splitTrip(network)(budget);
		const slackMs = wireMs + cableCount * FORWARDING_MS_MAX + EXCESS_MS_MIN;
		return rttMs >= delayMs + jitterMsMax + wireMs + slackMs;
	});
}

const splitTrip = memoize((network: Network) =>
	memoize(({path, back}: LinkBudget) => {
		const ways = [path, back];
		const jittersMs = ways
			.flatMap(way => impairmentsOn(network, way))
			.map(({jitterMs}) => jitterMs);
		return {
			delayMs: sum(ways.map(way => pathFigures(network, way).oneWayDelayMs)),
			cableCount: jittersMs.length,
			jitterMsMax: sum(jittersMs),
			// Each cable's jitter is uniform.
			deviationMs: Math.hypot(...jittersMs) / Math.sqrt(3),
			wireMs: sum(ways.map(way => calculateWireMs(network, way))),
		};
	}),
);

function calculateWireMs(network: Network, path: Path): number {
	const overheadBytes = maxOf(
		overlaysOn(network, path).map(tunnel => tunnel.overheadBytes),
		0,
	);
	const bits = 8 * (FRAME_BYTES + overheadBytes);
	return sum(
		impairmentsOn(network, path).map(({rateBps}) => (1000 * bits) / (rateBps ?? Infinity)),
	);
}
