/** The text of a remedy. `src/judge/advice` has the repairs. */
import {uniq} from 'es-toolkit/array';

export type Remedy = {
	/** Sentences, the most urgent first. */
	readonly repairs: readonly string[];
	/** How to accept the risk, or `null` if it is allowed already or cannot be accepted. */
	readonly acceptance: string | null;
};

const REPAIRS_SHOWN_MAX = 3;

/** Joins the remedy's sentences, or returns `null` if it has none. */
export function remedyText({repairs, acceptance}: Remedy): string | null {
	const shown = uniq(repairs).slice(0, REPAIRS_SHOWN_MAX);
	return [...shown, ...(acceptance === null ? [] : [acceptance])].join(' ') || null;
}
