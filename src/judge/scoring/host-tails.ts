/**
 * Removes from idle round trips the delay that the lab's host may have added. A measurement in slow motion has its own lower bounds. At real speed,
 * only the cables' jitter and the daemons' processing make one round trip slower than the next, so any further spread is the host's.
 */
import {listFaultFreeProbes} from '../checks/_probes.ts';
import {cableSpreadMs} from '../../engines/interface/cable-spread.ts';
import type {HistoryEvent} from '../../engines/interface/history.types.ts';
import type {RttPair} from '../../engines/interface/probe.types.ts';
import {atLeast, withPairs} from '../../engines/interface/round-trip-bounds.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import type {Network} from '../../model/network/network.types.ts';

/** Through OpenVPN on a quiet machine, the p99 at real speed is 0.27 ms above the median. */
const PROCESSING_SPREAD_MS = 0.3;

/** Caps the runs' idle round trips at what the network can cause. Returns the same array if nothing changes. */
export function withoutHostTails(
	network: Network,
	runs: readonly ScenarioRun[],
): readonly ScenarioRun[] {
	const spreadMs =
		PROCESSING_SPREAD_MS + cableSpreadMs(network.cables.map(({impairment}) => impairment));
	const measured = runs.filter(({evidence}) => evidence === 'measured');
	const trimmed = (pair: RttPair): RttPair =>
		pair.slowMotion === undefined ? capTail(pair, spreadMs) : atLeast(pair);
	const withTails = new Set<unknown>(
		listFaultFreeProbes(measured, 'rtt')
			.map(({result}) => result)
			.filter(({pairs}) =>
				pairs.some(pair =>
					(['p50Ms', 'p95Ms', 'p99Ms', 'maxMs'] as const).some(
						name => trimmed(pair)[name] !== pair[name],
					),
				),
			),
	);
	const withoutTails = (event: HistoryEvent): HistoryEvent =>
		event.kind === 'probe' && withTails.has(event.result) ? withPairs(event, trimmed) : event;
	return withTails.size === 0
		? runs
		: runs.map(run => ({...run, events: run.events.map(withoutTails)}));
}

/** Reduces a run on an overloaded host to the lower bounds of its idle round trips. Its losses are dropped, because the host may have caused them. */
export function certainRoundTrips(run: ScenarioRun): ScenarioRun {
	const idle = new Set<unknown>(listFaultFreeProbes([run], 'rtt').map(({result}) => result));
	const events = run.events
		.filter(event => event.kind === 'probe' && idle.has(event.result))
		.map(event => withPairs(event, pair => ({...atLeast(pair), sent: pair.received})));
	return {...run, events};
}

function capTail(pair: RttPair, spreadMs: number): RttPair {
	const limited = (ms: number | null): number | null =>
		ms === null || pair.p50Ms === null ? ms : Math.min(ms, pair.p50Ms + spreadMs);
	return {
		...pair,
		p95Ms: limited(pair.p95Ms),
		p99Ms: limited(pair.p99Ms),
		maxMs: limited(pair.maxMs),
	};
}
