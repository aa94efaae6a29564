/**
 * The figures of the latency answer as bars against the target. Each is solid up to its typical figure, and pale up to its high end.
 * One without a high end has no typical figure, and is solid up to its low end.
 *
 *   Idle        █░░     ¦              0.06 to 0.6 ms
 *   Under load  ████████¦██░░░░░░░░░   0.9 to 4.8 ms
 *               0       2 ms
 */
import {formatRoundTrips} from '../../core/quantity-text.ts';
import {joined} from '../../core/text.ts';
import type {LatencyAnswer, Range} from '../../judge/scoring/answers/schema.ts';
import {type Markup, markup} from '../markup.ts';
import {slowerFallback} from '../summary/latency-facts.ts';
import {px} from './svg.ts';
import {TARGET_RTT_MS} from '../../model/network/two-ms.ts';

/** The axis reaches this far beyond the target or the longest bar. */
const MARGIN_FACTOR = 1.1;

/** A bar is cut off at this multiple of the target or of the typical figures. Otherwise Wi-Fi's high end would squeeze all else into a corner. */
const REACH_FACTOR = 10;

const EXCUSES = {
	undeclared: 'You did not declare that traffic, so it does not fail the design.',
	bursts:
		'With its rate limit, that traffic fills the link only for moments, so it does not fail the design.',
	'no-ha': 'Without HA no node is reset, so that does not fail the design.',
	lasting: 'That traffic is not known to reset nodes, so it does not fail the design.',
	fallback: 'A slow fallback link is better than none, so it does not fail the design.',
};

type Bar = Range & {
	readonly label: string;
	/** It is `null` for the idle range, which the answer's own text describes. */
	readonly when: string | null;
	/** Why it may lie beyond the limit. */
	readonly excuse?: string;
};

const highOf = ({highMs}: Range): number => highMs ?? Infinity;

/** Returns `null` if the answer has no figures. */
export function latencyBars(answer: LatencyAnswer | undefined): Markup | null {
	const bars = answer === undefined ? [] : barsOf(answer);
	if (bars.length === 0) {
		return null;
	}
	const typicalMs = Math.max(TARGET_RTT_MS, ...bars.map(bar => bar.typicalMs));
	const boundedMs = Math.max(typicalMs, ...bars.map(({highMs}) => highMs ?? 2 * typicalMs));
	const endMs = Math.min(MARGIN_FACTOR * boundedMs, REACH_FACTOR * typicalMs);
	const at = (ms: number): string => `${px((100 * Math.min(ms, endMs)) / endMs)}%`;
	const target = at(TARGET_RTT_MS);
	const rows = bars.map(bar => {
		const arrow =
			highOf(bar) > endMs
				? markup`<svg x="100%" overflow="visible"><path class="onward" d="M1 2l6 4l-6 4z"/></svg>`
				: null;
		return markup`<li><span>${bar.label}</span> <svg aria-hidden="true"><rect class="track" y="2" width="100%" height="8"/><rect class="pale" y="2" width="${at(highOf(bar))}" height="8"/><rect y="2" width="${at(bar.highMs === null ? bar.lowMs : (bar.usualMs ?? bar.typicalMs))}" height="8"/>${arrow}<line x1="${target}" x2="${target}" y1="-1" y2="14"/></svg> <span>${formatRoundTrips(bar.lowMs, bar.highMs)}</span></li>`;
	});
	const key = bars.some(bar => bar.typicalMs < (bar.highMs ?? 0)) ? 'solid: typical' : '';
	return markup`<ul class="latency-bars">${rows}<li aria-hidden="true"><span></span><svg><text x="${target}" y="11" text-anchor="middle">${formatRoundTrips(TARGET_RTT_MS)}</text></svg><span class="key">${key}</span></li></ul>`;
}

/** Says what the bars that cross the target mean, or returns `null` if none does. */
export function crossingText(answer: LatencyAnswer | undefined): string | null {
	const crossing = (answer === undefined ? [] : barsOf(answer)).filter(
		bar => bar.when !== null && (bar.highMs ?? bar.lowMs) >= TARGET_RTT_MS,
	);
	if (answer === undefined || crossing.length === 0) {
		return null;
	}
	const figures = crossing.map(
		({lowMs, typicalMs, usualMs = typicalMs, highMs, when}) =>
			`${highMs === null ? formatRoundTrips(lowMs, null) : formatRoundTrips(usualMs)} ${when}`,
	);
	return [`Typically ${joined(figures)}.`, ...allowanceSentences(answer, crossing)].join(' ');
}

/** Says why a typical figure beyond the limit does not block, or else that the goal allows a miss of the target. */
function allowanceSentences({mark, limitMs}: LatencyAnswer, bars: readonly Bar[]): string[] {
	const beyond = bars.filter(({typicalMs}) => typicalMs >= (limitMs ?? Infinity));
	const excuses = mark === 'fail' ? [] : beyond.flatMap(({excuse}) => excuse ?? []);
	const isAllowed = mark === 'pass' || mark === 'accepted';
	return excuses.length === 0 && isAllowed
		? [`The goal allows more than ${TARGET_RTT_MS} ms there.`]
		: excuses;
}

/**
 * Lists the bars. Idle and loaded are always drawn. The path after a failure is added if it is slower than both or misses the target, and so is the
 * idle fallback link if it misses the target.
 */
function barsOf(answer: LatencyAnswer): readonly Bar[] {
	const {idle, loaded, afterFailure} = answer;
	if (idle === null) {
		return [];
	}
	const shownMs = Math.max(highOf(idle), Math.min(highOf(loaded ?? idle), TARGET_RTT_MS));
	const isDetourSlower = afterFailure !== null && highOf(afterFailure) > shownMs;
	const fallback = slowerFallback(answer);
	return [
		{...idle, label: 'Idle', when: null},
		...(loaded === null
			? []
			: [
					{
						...loaded,
						label: 'Under load',
						when: loaded.cause === null ? 'under load' : `when ${loaded.cause}`,
						excuse: EXCUSES[loaded.excuse ?? 'lasting'],
					},
				]),
		...(isDetourSlower
			? [{...afterFailure, label: 'After a failure', when: 'after a failure'}]
			: []),
		...(fallback === undefined || highOf(fallback) < TARGET_RTT_MS
			? []
			: [
					{
						...fallback,
						label: 'Fallback link',
						when: 'on the fallback link',
						excuse: EXCUSES.fallback,
					},
				]),
	];
}
