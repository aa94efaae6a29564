/**
 * Round trips as bars against the target. Each is solid up to its typical figure, and pale up to its high end.
 * One without a high end has no typical figure, and is solid up to its low end.
 *
 *   Idle        █░░     ¦              0.06 to 0.6 ms
 *   Under load  ████████¦██░░░░░░░░░   0.9 to 4.8 ms
 *               0       2 ms
 */
import {formatRoundTrips} from '../../core/quantity-text.ts';
import type {LatencyAnswer, Range} from '../../judge/scoring/answers/schema.ts';
import {type Markup, markup} from '../markup.ts';
import {slowerFallback} from '../summary/latency-facts.ts';
import {px} from './svg.ts';
import {TARGET_RTT_MS} from '../../model/network/two-ms.ts';

/** The axis reaches this far beyond the target or the longest bar. */
const MARGIN_FACTOR = 1.1;

/** A bar is cut off at this multiple of the target or of the typical figures. Otherwise Wi-Fi's high end would squeeze all else into a corner. */
const REACH_FACTOR = 10;

/** `text` takes the place of the range. */
type Bar = Range & {readonly label: string; readonly text?: string};

const highOf = ({highMs}: Range): number => highMs ?? Infinity;

/** Returns `null` if the answer has no figures. */
export function latencyBars(answer: LatencyAnswer | undefined): Markup | null {
	const bars = answer === undefined ? [] : barsOf(answer);
	return bars.length === 0 ? null : drawBars(bars);
}

export function drawBars(bars: readonly Bar[]): Markup {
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
		return markup`<li><span>${bar.label}</span> <svg aria-hidden="true"><rect class="track" y="2" width="100%" height="8"/><rect class="pale" y="2" width="${at(highOf(bar))}" height="8"/><rect y="2" width="${at(bar.highMs === null ? bar.lowMs : (bar.usualMs ?? bar.typicalMs))}" height="8"/>${arrow}<line x1="${target}" x2="${target}" y1="-1" y2="14"/></svg> <span>${bar.text ?? formatRoundTrips(bar.lowMs, bar.highMs)}</span></li>`;
	});
	const key = bars.some(bar => bar.typicalMs < (bar.highMs ?? 0)) ? 'solid: typical' : '';
	return markup`<ul class="latency-bars">${rows}<li aria-hidden="true"><span></span><svg><text x="${target}" y="11" text-anchor="middle">${formatRoundTrips(TARGET_RTT_MS)}</text></svg><span class="key">${key}</span></li></ul>`;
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
		{...idle, label: 'Idle'},
		...(loaded === null ? [] : [{...loaded, label: 'Under load'}]),
		...(isDetourSlower ? [{...afterFailure, label: 'After a failure'}] : []),
		...(fallback === undefined || highOf(fallback) < TARGET_RTT_MS
			? []
			: [{...fallback, label: 'Fallback link'}]),
	];
}
