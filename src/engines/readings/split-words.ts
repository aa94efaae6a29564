/** Words for the length of a split brain. */
import type {Network} from '../../model/network/network.types.ts';
import type {ScenarioRun} from '../interface/run.types.ts';
import {type Span, runTimeline} from '../interface/timeline.ts';
import {formatDurationMs} from '../../core/units.ts';
import {formatNameList} from './words.ts';
import {longestOf, underWayAt} from '../interface/spans.ts';

/** One that lasted until its faults had ended has no length of its own, because the scenario chose that moment. */
export function describeSplitLength(network: Network, run: ScenarioRun, split: Span): string {
	const {faults, toMs: endMs} = runTimeline(network, run);
	const causes = faults.filter(underWayAt(split.fromMs));
	return causes.length > 0 && causes.every(({toMs}) => toMs <= split.toMs)
		? 'until the fault ended'
		: `for ${formatDurationMs(Math.min(split.toMs, endMs) - split.fromMs)}`;
}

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

export const describeDivergence = (stores: readonly string[]): string | null =>
	stores.length === 0 ? null : `the copies of ${formatNameList(stores)} diverged`;
