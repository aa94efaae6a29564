/** Words for the pair that a result's round trip names. Its range is kept apart from that of the other pairs. */
import {formatRoundTrips} from '../../core/quantity-text.ts';
import type {Latency} from './latency.schema.ts';

export const pairRange = (latency: Latency): Pick<Latency, 'lowMs' | 'highMs'> =>
	latency.own ?? latency;

/** A clause to follow the pair's figures. It is empty unless other pairs can be slower. */
export function otherPairsClause({own, highMs}: Latency): string {
	const ownMs = own?.highMs ?? null;
	if (ownMs === null || (highMs !== null && formatRoundTrips(highMs) === formatRoundTrips(ownMs))) {
		return '';
	}
	return `; other pairs may take ${highMs === null ? 'longer' : `up to ${formatRoundTrips(highMs)}`}`;
}
