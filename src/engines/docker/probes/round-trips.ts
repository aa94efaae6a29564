/** The round trips of one pair, from rp-probe's answer to their percentiles. */
import type {StackEnd} from '../../../model/network/workload.types.ts';
import type {RttPair} from '../../interface/probe.types.ts';
import type {AskedPair} from './ask-peers.ts';

/** All round trips of a pair. */
export type PairRoundTrips = {
	readonly from: StackEnd;
	readonly to: StackEnd;
	readonly sent: number;
	readonly rttsUs: readonly number[];
};

/** The arguments of rp-probe for so many round trips with each peer. */
export const pingWords = (count: number, intervalMs: number): readonly string[] =>
	`ping --list --count ${count} --interval-us ${Math.round(1000 * intervalMs)}`.split(' ');

/** A prober that printed nothing has lost all its probes. */
export function roundTripsIn(
	{from, to, answer}: AskedPair,
	count: number,
	slowdown: number,
): PairRoundTrips {
	const samplesUs = (answer?.['rttSamplesUs'] ?? []) as readonly number[];
	const rttsUs = samplesUs.map(us => Math.round((1000 * us) / slowdown) / 1000);
	return {from, to, sent: Number(answer?.['sent'] ?? count), rttsUs};
}

export function rttPair({from, to, sent, rttsUs}: PairRoundTrips): RttPair {
	const sorted = rttsUs.toSorted((a, b) => a - b);
	const ms = (percent: number): number | null => {
		const us = nearestRank(sorted, percent);
		return us === null ? null : us / 1000;
	};
	return {
		from: from.device,
		to: to.device,
		sent,
		received: sorted.length,
		p50Ms: ms(50),
		p95Ms: ms(95),
		p99Ms: ms(99),
		maxMs: ms(100),
		minMs: ms(0),
	};
}

/** The percentile by the nearest-rank method, or `null` for an empty list. */
export const nearestRank = (sorted: readonly number[], percent: number): number | null =>
	sorted[Math.max(0, Math.ceil((sorted.length * percent) / 100) - 1)] ?? null;

/** Combines each pair's samples from both measurements. */
export function mergeRoundTrips(
	first: readonly PairRoundTrips[],
	again: readonly PairRoundTrips[],
): readonly PairRoundTrips[] {
	return first.map(pairTrips => {
		const more = again.find(({from, to}) => from === pairTrips.from && to === pairTrips.to);
		return more === undefined
			? pairTrips
			: {
					...pairTrips,
					sent: pairTrips.sent + more.sent,
					rttsUs: [...pairTrips.rttsUs, ...more.rttsUs],
				};
	});
}
