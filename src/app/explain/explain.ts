/** Explains an outage from the logs of a cluster's nodes: what was lost, why, and what follows from it. */
import {invalid, usage} from '../../core/errors.ts';
import {streamLines} from '../../core/input.ts';
import {inferNodelist} from '../../operations/explain/reading/nodelist.ts';
import {compareClocks} from '../../operations/explain/reading/clocks.ts';
import {explainClusterLog as explainLog} from '../../operations/explain/explain.ts';
import type {Explanation} from '../../operations/explain/explanation.types.ts';
import {serverIds} from '../../model/network/queries/lookup.ts';
import {logMerger} from '../../operations/explain/reading/merge-files.ts';
import {maskLogs} from '../../operations/explain/reading/mask.ts';
import {placeOnDesign} from '../../operations/explain/design/place-on-design.ts';
import {clusterLogOf} from '../../operations/explain/reading/cluster-log.ts';
import type {NamedLog} from '../../operations/explain/reading/rename.ts';
import type {MergedLog} from '../../operations/explain/reading/observation.types.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import type {StartWorkers} from '../../judge/explore/run/jobs.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {type Clock, platformClock} from '../clock.ts';
import {nameCause} from './name-cause.ts';
import {makeDesignFromLogs} from './design-from-logs.ts';
import {type Design, type DesignSource, openDesign} from '../design/design.ts';
import type {OnProgress} from '../progress.types.ts';

export type LogFile = {
	readonly name: string;
	/** The file's text in chunks, which may end in the middle of a line. */
	readonly text: Iterable<string> | AsyncIterable<string>;
};

export type ExplainOptions = {
	/** The cluster that wrote the logs: its failures are simulated, and the one that explains the logs is named. */
	readonly design?: DesignSource;
	/** The design's file name, for messages. */
	readonly file?: string;
	/** Gives the year, which many logs leave out. The latest year that puts a line in the past is assumed. */
	readonly clock?: Clock;
	/** Whether all names and addresses are replaced, and only understood lines are quoted. */
	readonly mask?: boolean;
	/** The workers that simulate the design's failures; the result is the same. Default: this thread alone. */
	readonly workers?: StartWorkers;
	readonly onProgress?: OnProgress;
	readonly signal?: AbortSignal;
};

export type Explained = {
	readonly explanation: Explanation;
	/** The outage as a run, and the network that it is drawn on. */
	readonly run: ScenarioRun;
	readonly network: Network;
	/** The text of that network's design: the given one, or one that was made up from the logs. */
	readonly design: string;
};

/** @throws RingproofError (65) if no line is a log line, or if the design is of another cluster */
export async function explain(
	logs: Iterable<LogFile> | AsyncIterable<LogFile>,
	options: ExplainOptions = {},
): Promise<Explained> {
	const {clock = platformClock, mask = false, signal, onProgress = () => undefined} = options;
	const design = options.design === undefined ? null : openDesign(options.design, options.file);
	const writer = logMerger(clock(), design === null ? [] : serverIds(design.network));
	for await (const file of logs) {
		await streamLines(file, writer.file(file.name), signal);
	}
	const {merged, nodelist} = nameNodes(writer.finish(), {design, mask});
	const clocks = compareClocks(merged);
	const log = clusterLogOf(merged, nodelist, clocks);
	const {network, text} = design ?? makeDesignFromLogs(nodelist);
	const {explanation, run} = explainLog(log, {merged, clocks});
	if (design === null) {
		return {explanation, run, network, design: text};
	}
	onProgress({kind: 'begin', title: `failures of ${network.name}`});
	const onTried = (done: number, total: number): void => {
		onProgress({kind: 'share', done, total});
	};
	await using pool = options.workers?.({network, seed: 1});
	const cause = await nameCause(
		design,
		{log, explanation},
		{seeds: [1, 2, 3, 4, 5], onTried, signal, pool},
	);
	onProgress({kind: 'end', status: 'completed', reason: null});
	return {explanation: {...explanation, cause}, run, network, design: text};
}

type Placing = {readonly design: Design | null; readonly mask: boolean};

function nameNodes(merged: MergedLog, {design, mask}: Placing): NamedLog {
	const nodelist = inferNodelist(merged);
	if (merged.since === null) {
		throw noLogLinesError(merged);
	}
	if (design !== null && mask) {
		throw usage(
			'masked-design',
			'A design names its nodes, so that they cannot be masked.',
			'Ask for the cause with the design first, then mask the logs without it.',
		);
	}
	return design !== null
		? placeOnDesign(merged, design.network)
		: mask
			? maskLogs({merged, nodelist})
			: {merged, nodelist};
}

function noLogLinesError({lineCount}: MergedLog): Error {
	return invalid(
		'no-cluster-in-the-logs',
		lineCount === 0
			? 'The files are empty.'
			: `None of the ${lineCount} lines is of a log: none begins with a time, or is a message of a cluster daemon or the kernel.`,
		'On each node, write the hours in question with `journalctl --since "2 hours ago" > NODE.log`, and give all files together.',
	);
}
