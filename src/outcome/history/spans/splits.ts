/** Separates harmful split brains from brief overlaps of quorum. */
import {splitBrainSpans, type Overlap} from '../../../engines/interface/quorum-time.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {lengthOf} from '../../../engines/interface/spans.ts';
import {runTimeline, type Span} from '../../../engines/interface/timeline.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {isFencedFirst, longestFenceMs} from '../../../model/network/queries/fencing.ts';
import {HARM_MS} from '../../../engines/readings/thresholds.ts';
import {isSettling} from '../../../engines/interface/events.ts';

/**
 * Returns the split brains that last for a round of the HA manager, and those in which the cluster settled, so that
 * only the repair ended them. Settling does not count where fencing could still end the split.
 */
export function lastingSplits(
	network: Network,
	run: ScenarioRun,
	within: Span,
): readonly Overlap[] {
	const settled = run.events.filter(isSettling);
	const isSettledIn = ({fromMs, toMs}: Span): boolean =>
		!isFencedFirst(network.cluster) && settled.some(({atMs}) => fromMs < atMs && atMs <= toMs);
	return overlapsWithin(network, run, within).filter(
		span => lengthOf(span) > HARM_MS.noticed + fenceMs(network) || isSettledIn(span),
	);
}

/** The times in which two sides had quorum at once. */
const twoSidedQuorums = (network: Network, run: ScenarioRun, within: Span): readonly Overlap[] =>
	overlapsWithin(network, run, within).filter(span => lengthOf(span) >= HARM_MS.outage);

/** The overlaps that are split brains. Corosync tells its clients at once that they have quorum. Only Pacemaker, with fencing, waits before it acts on that. */
export const failingSplits = (
	network: Network,
	run: ScenarioRun,
	within: Span,
): readonly Overlap[] =>
	(isFencedFirst(network.cluster) ? lastingSplits : twoSidedQuorums)(network, run, within);

const overlapsWithin = (network: Network, run: ScenarioRun, within: Span): readonly Overlap[] =>
	splitBrainSpans(runTimeline(network, run)).map(({groups, fromMs, toMs}) => ({
		groups,
		fromMs: Math.max(fromMs, within.fromMs),
		toMs: Math.min(toMs, within.toMs),
	}));

/** Returns how long fencing takes. Pacemaker starts nothing meanwhile, so both sides may safely keep quorum for that long. */
function fenceMs(network: Network): number {
	const {cluster} = network;
	const fencing = cluster?.fencing ?? null;
	return fencing === null || !isFencedFirst(cluster) ? 0 : longestFenceMs(network, fencing);
}
