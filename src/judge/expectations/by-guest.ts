import type {ClaimAnswer} from './answer.types.ts';

/** Keeps each guest's largest figure, so that a comparison can tell the guests apart. The figure of a single guest is the answer's own. */
export function figuresByGuest(
	hit: readonly string[],
	figures: readonly (readonly [guest: string, ms: number])[],
): Pick<ClaimAnswer, 'measuredByGuest'> {
	const largest = new Map(figures.toSorted(([, a], [, b]) => a - b || 0));
	const bounded = [...largest].filter(([, ms]) => ms !== Infinity);
	return hit.length > 1 && bounded.length > 0 ? {measuredByGuest: Object.fromEntries(bounded)} : {};
}
