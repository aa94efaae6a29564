/** Separates harmful split brains from brief overlaps of quorum. */
import {formatDurationMs} from '../../../core/units.ts';
import {splitBrainSpans, type Overlap} from '../../interface/quorum-time.ts';
import type {ScenarioRun} from '../../interface/run.types.ts';
import {lengthOf, longestOf, underWayAt} from '../../interface/spans.ts';
import {runTimeline, type Span} from '../../interface/timeline.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {isFencedFirst, longestFenceMs} from '../../../model/network/queries/fencing.ts';
import {HARM_MS} from '../thresholds.ts';
import {isSettling} from '../../interface/events.ts';

/**
 * Returns the split brains that last for a round of the HA manager, and those in which the cluster settled, so that
 * only the repair ended them. Settling does not count where fencing could still end the split.
 */
export function lastingSplits(
	network: Network,
	run: ScenarioRun,
	within: Span = runTimeline(network, run),
): readonly Overlap[] {
	const settled = run.events.filter(isSettling);
	const isSettledIn = ({fromMs, toMs}: Span): boolean =>
		!isFencedFirst(network.cluster) && settled.some(({atMs}) => fromMs < atMs && atMs <= toMs);
	return overlapsWithin(network, run, within).filter(
		span => lengthOf(span) > HARM_MS.noticed + fenceMs(network) || isSettledIn(span),
	);
}

/** The times in which two sides had quorum at once, as a test counts them and its story tells them. */
export const twoSidedQuorums = (
	network: Network,
	run: ScenarioRun,
	within: Span,
): readonly Overlap[] =>
	overlapsWithin(network, run, within).filter(span => lengthOf(span) >= HARM_MS.outage);

/** The split brains that fail a test. Corosync tells its clients at once that they have quorum. Only Pacemaker, with fencing, waits before it acts on that. */
export const failingSplits = (
	network: Network,
	run: ScenarioRun,
	within: Span = runTimeline(network, run),
): readonly Overlap[] =>
	(isFencedFirst(network.cluster) ? lastingSplits : twoSidedQuorums)(network, run, within);

/** Whether a split brain lasted until its faults had ended. It then has no length of its own, because the scenario chose that moment. */
export function endsWithFault(network: Network, run: ScenarioRun, split: Span): boolean {
	const causes = runTimeline(network, run).faults.filter(underWayAt(split.fromMs));
	return causes.length > 0 && causes.every(({toMs}) => toMs <= split.toMs);
}

export const describeSplitLength = (network: Network, run: ScenarioRun, split: Span): string =>
	endsWithFault(network, run, split)
		? 'until the fault ended'
		: `for ${formatDurationMs(lengthOf(split))}`;

/** Describes the longest of these split brains, or returns `null` if there is none. */
export function describeTwoQuorums(
	network: Network,
	run: ScenarioRun,
	splits: readonly Span[],
): string | null {
	const longest = longestOf(splits);
	return longest === undefined
		? null
		: `two partitions had quorum at once ${describeSplitLength(network, run, longest)}`;
}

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
