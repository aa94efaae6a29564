/** Shortens the pauses in a history of clicks, so that a page that was open overnight still gives a link that opens soon. */
import type {Click} from './clicks.ts';

/** The longest pause that a link replays. The visitor waits a few seconds for that. */
export const PAUSE_MS_MAX = 2 * 3_600_000;

/** What was clicked, and a moment of that run. */
export type Past = {readonly clicks: readonly Click[]; readonly atMs: number};

/** Keeps every click. Nothing happens before the first, so a long history begins there. */
export function withShortPauses({clicks, atMs}: Past): Past {
	const calmMs = atMs > PAUSE_MS_MAX ? Math.min(atMs, clicks[0]?.atMs ?? atMs) : 0;
	const moments = [calmMs, ...clicks.map(click => click.atMs), atMs].sort((a, b) => a - b);
	const shortened = new Map<number, number>();
	let skippedMs = calmMs;
	for (const [index, moment] of moments.entries()) {
		skippedMs += Math.max(0, moment - (moments[index - 1] ?? moment) - PAUSE_MS_MAX);
		shortened.set(moment, moment - skippedMs);
	}
	return {
		clicks: clicks.map(click => ({...click, atMs: shortened.get(click.atMs) ?? 0})),
		atMs: shortened.get(atMs) ?? 0,
	};
}
