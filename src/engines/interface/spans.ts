/** Set operations on spans of time. Spans without length are dropped. */
import type {Span} from './timeline.ts';

export const lengthOf = ({fromMs, toMs}: Span): number => toMs - fromMs;

export const middleOf = ({fromMs, toMs}: Span): number => (fromMs + toMs) / 2;

/** Whether a span is under way just before this time. */
export const lastsTo = ({fromMs, toMs}: Span, atMs: number): boolean =>
	fromMs < atMs && atMs <= toMs;

export function longestMsOf(spans: readonly Span[]): number {
	return spans.reduce((most, span) => Math.max(most, lengthOf(span)), 0);
}

/** Sorts the spans, and merges those that touch or overlap. */
export function mergeSpans(spans: readonly Span[]): readonly Span[] {
	if (spans.length === 0) {
		return spans;
	}
	const joined: {fromMs: number; toMs: number}[] = [];
	for (const {fromMs, toMs} of spans
		.filter(span => lengthOf(span) > 0)
		.sort((a, b) => a.fromMs - b.fromMs)) {
		const last = joined.at(-1);
		if (last !== undefined && fromMs <= last.toMs) {
			last.toMs = Math.max(last.toMs, toMs);
		} else {
			joined.push({fromMs, toMs});
		}
	}
	return joined;
}

export function clip(spans: readonly Span[], within: Span): readonly Span[] {
	const clipped: Span[] = [];
	for (const span of spans) {
		const fromMs = Math.max(span.fromMs, within.fromMs);
		const toMs = Math.min(span.toMs, within.toMs);
		if (toMs > fromMs) {
			clipped.push({fromMs, toMs});
		}
	}
	return clipped;
}

/** The gaps between sorted, disjoint spans. */
export function complement(spans: readonly Span[], within: Span): readonly Span[] {
	const starts = [-Infinity, ...spans.map(({toMs}) => toMs)];
	return clip(
		starts.map((fromMs, index) => ({fromMs, toMs: spans[index]?.fromMs ?? Infinity})),
		within,
	);
}

/** Returns the first of the longest spans. */
export const longestOf = <Timed extends Span>(spans: readonly Timed[]): Timed | undefined =>
	spans.toSorted((a, b) => lengthOf(b) - lengthOf(a))[0];

export const overlapsSpan = (spans: readonly Span[], within: Span): boolean =>
	clip(spans, within).length > 0;

/** Returns a test of whether a span has begun by this time, and has not ended. */
export const underWayAt =
	(atMs: number) =>
	({fromMs, toMs}: Span): boolean =>
		fromMs <= atMs && atMs < toMs;

/** The same, but a span that ends at this very time still counts. */
export const touching =
	(atMs: number) =>
	({fromMs, toMs}: Span): boolean =>
		fromMs <= atMs && atMs <= toMs;
