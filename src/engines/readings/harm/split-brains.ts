/** The split brains that fail a test: two partitions with quorum, a guest that runs twice, and copies that diverge. */
import {uniq} from 'es-toolkit/array';
import type {Network} from '../../../model/network/network.types.ts';
import {isFencedFirst} from '../../../model/network/queries/fencing.ts';
import type {ScenarioRun} from '../../interface/run.types.ts';
import {clip, longestOf} from '../../interface/spans.ts';
import type {Span} from '../../interface/timeline.ts';
import {downtimeOf} from './downtime.ts';
import {divergedStores} from './incidents.ts';
import {describeTwoQuorums, failingSplits} from './splits.ts';
import {guestsText, formatNameList} from '../words.ts';
import {firstStepMs} from '../faults/fault-words.ts';

/** The key of the expectation, and of the row that a test without it gets. */
export const SPLIT_BRAIN_KEY = 'splitBrain';

export type SplitBrain = {
	readonly text: string;
	/** When it began. Diverged copies show only when they reconnect. */
	readonly atMs: number;
	/** Whether no timer could have prevented it, so that a busy host is no excuse. */
	readonly isCertain: boolean;
};

/** Returns each kind of split brain that a run had within this time, or else from its first step on. */
export function splitBrainsIn(
	network: Network,
	run: ScenarioRun,
	within: Span = {fromMs: firstStepMs(network, run), toMs: Infinity},
): readonly SplitBrain[] {
	return [twoQuorums, guestsTwice, divergedCopies].flatMap(
		find => find(network, run, within) ?? [],
	);
}

function twoQuorums(network: Network, run: ScenarioRun, within: Span): SplitBrain | null {
	const {cluster} = network;
	const splits = failingSplits(network, run, within);
	const longest = longestOf(splits);
	const text = describeTwoQuorums(network, run, splits);
	return longest === undefined || text === null
		? null
		: {
				text,
				atMs: longest.fromMs,
				isCertain: cluster?.qdevice === null && !isFencedFirst(cluster),
			};
}

function guestsTwice(network: Network, run: ScenarioRun, within: Span): SplitBrain | null {
	const doubles = downtimeOf(network, run).guests.flatMap(({name, twice}) =>
		clip(twice, within).map(({fromMs}) => ({name, fromMs})),
	);
	const [first] = doubles.toSorted((a, b) => a.fromMs - b.fromMs);
	const names = uniq(doubles.map(({name}) => name));
	return first === undefined
		? null
		: {
				text: `${guestsText(network, names)} ran on two nodes at once`,
				atMs: first.fromMs,
				isCertain: false,
			};
}

export function divergedCopies(
	_: Network,
	run: ScenarioRun,
	{fromMs, toMs}: Span,
): SplitBrain | null {
	const events = run.events.filter(({atMs}) => fromMs <= atMs && atMs <= toMs);
	const first = events.find(event => divergedStores([event]).length > 0);
	return first === undefined
		? null
		: {
				text: `the copies of ${formatNameList(divergedStores(events))} diverged`,
				atMs: first.atMs,
				isCertain: true,
			};
}

/** Sums up split brains that were found. */
export const splitBrainFailure = (found: readonly SplitBrain[]) =>
	({
		status: 'fail',
		found: found.map(({text}) => text).join('; '),
		failedAtMs: Math.min(...found.map(({atMs}) => atMs)),
		isCertain: found.some(({isCertain}) => isCertain),
	}) as const;
