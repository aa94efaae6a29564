/**
 * Words for the slowest pair of nodes in a result's `latency`. Its field `own` has the range of that pair alone, if that differs from the range of
 * all pairs.
 */
import {formatRoundTrips} from '../../core/quantity-text.ts';
import type {Latency} from './latency.schema.ts';

export const pairRange = (latency: Latency): Pick<Latency, 'lowMs' | 'highMs'> =>
	latency.own ?? latency;

/** A clause to follow the pair's figures. It is empty unless other pairs can be slower. */
export function otherPairsClause({own: pairOnly, highMs}: Latency): string {
	const ownMs = pairOnly?.highMs ?? null;
	if (ownMs === null || (highMs !== null && formatRoundTrips(highMs) === formatRoundTrips(ownMs))) {
		return '';
	}
	return `; other pairs may take ${highMs === null ? 'longer' : `up to ${formatRoundTrips(highMs)}`}`;
}
