import {sum} from 'es-toolkit/math';
import {counted, listed} from '../../../core/text.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {Cluster} from '../../../model/network/cluster.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {
	awaitsFence,
	isFencedFirst,
	mayFenceInLoop,
} from '../../../model/network/queries/fencing.ts';
import type {Check, CheckOutcome} from '../check.types.ts';
import {evidenceOf, failed, forCluster, passed, unknown, withOutcomeTitle} from '../_outcome.ts';
import {nameTests, roundedMs, WAIT_FOR_PEER} from '../_words.ts';
import {HARM_MS} from '../../../engines/readings/thresholds.ts';
import {findPossibleSplit} from '../_possible-split.ts';
import {sharesAnything} from '../../../outcome/forecast/votes.ts';
import {uniq} from 'es-toolkit/array';
import {lengthOf, clip, underWayAt} from '../../../engines/interface/spans.ts';
import {memberVotes} from '../../../model/network/queries/votes.ts';
import {describeSplitLength} from '../../../engines/readings/split-words.ts';
import {readLastingSplits} from '../../../outcome/history/lasting-harm.ts';
import {runTimeline} from '../../../engines/interface/timeline.ts';
import {spanOf} from '../../../outcome/disruptions.ts';
import {splitBrainSpans} from '../../../engines/interface/quorum-time.ts';

const TEXT = {
	overlap: (test: string, groups: readonly string[], length: string) =>
		`In ${test}, ${groups.length} partitions had quorum at the same time ${length}: ${groups.join(' on one side, ')} on the other.`,
	corrupts: 'Each side may start the other’s guests and write to the same data.',
	losesChanges: 'What is changed on one side is lost when they meet again.',
	loop: {
		reason:
			'After each boot of a fenced node that is still cut off, both nodes have quorum until the next fence.',
		remedy: WAIT_FOR_PEER,
	},
};

export const splitBrainNever: Check = {
	id: 'split-brain-never',
	titles: {
		pass: 'Two partitions never have quorum at once',
		fail: 'Two partitions can have quorum at once',
	},
	category: 'split-brain',
	source:
		'votequorum(5). Two partitions with quorum both write, and nobody can merge that later. ' +
		'An overlap that ends by itself within one round of the HA manager (10 s) starts nothing.',
	gate: true,
	costs: 'runs',
	judge: forCluster((input, cluster) => {
		// Neither side starts a guest before its fence is confirmed, so the failure table decides whether this blocks.
		if (mayFenceInLoop(cluster)) {
			return {
				...failed(TEXT.loop, {overlaps: 0}),
				title: 'A fenced node can come back with quorum of its own',
				gate: false,
			};
		}
		const runs = input.runs.filter(run => run.events.length > 0);
		const found =
			(awaitsFence(cluster) ? null : judgeOverlaps(input.network, cluster, runs)) ??
			judgeWithoutOverlap(cluster, runs);
		if (found.status !== 'fail') {
			return found;
		}
		const isShared = sharesAnything(input.network);
		const gate = isShared && found.gate !== false;
		return {
			...found,
			gate,
			reason: `${found.reason} ${isShared ? TEXT.corrupts : TEXT.losesChanges}`,
		};
	}),
};

/** Returns `null` if no run had a lasting split brain. */
function judgeOverlaps(
	network: Network,
	cluster: Cluster,
	runs: readonly ScenarioRun[],
): CheckOutcome | null {
	const overlaps = runs
		.flatMap(run =>
			clip(readLastingSplits(network, run).map(spanOf), runTimeline(network, run)).map(span => ({
				...span,
				run,
			})),
		)
		.sort((a, b) => lengthOf(b) - lengthOf(a));
	const [worst] = overlaps;
	if (worst === undefined) {
		return null;
	}
	const {run} = worst;
	const nameOf = (nodeid: number): string =>
		cluster.members.find(member => member.nodeid === nodeid)?.device ?? `node ${nodeid}`;
	const sides =
		splitBrainSpans(runTimeline(network, run)).find(underWayAt(worst.fromMs))?.groups ?? [];
	const groups = sides.map(nodeids => listed(nodeids.map(nameOf)));
	const reason = TEXT.overlap(nameTests([run]), groups, describeSplitLength(network, run, worst));
	return failed(
		{reason, remedy: adviseOnSplitBrain(cluster)},
		{
			overlaps: overlaps.length,
			longestMs: roundedMs(lengthOf(worst)),
			totalMs: roundedMs(sum(overlaps.map(lengthOf))),
			scenarios: uniq(overlaps.map(overlap => overlap.run.id)).join(', '),
		},
		run.evidence,
	);
}

function judgeWithoutOverlap(cluster: Cluster, runs: readonly ScenarioRun[]): CheckOutcome {
	const split = findPossibleSplit(cluster);
	if (split !== null) {
		return isFencedFirst(cluster)
			? withOutcomeTitle(
					'Fencing keeps two partitions from running the same guests',
					passed(
						'Two partitions can have quorum, but one node is fenced before the other starts anything.',
						{overlaps: 0},
						evidenceOf(runs),
					),
				)
			: failed(
					{
						reason: split.reason,
						remedy: adviseOnSplitBrain(cluster),
						gate: split.takes !== 'series',
					},
					{overlaps: 0},
				);
	}
	if (runs.length === 0) {
		return cluster.qdevice === null
			? passed('No partition leaves two sides with quorum.', {overlaps: 0})
			: unknown('Whether the QDevice can briefly vote for two sides depends on its timers.');
	}
	const reason =
		`In ${counted(runs.length, 'scenario')} no two partitions had quorum at once for more than ` +
		`${formatDurationMs(HARM_MS.noticed)}, and votequorum’s rules allow no such partition.`;
	return passed(reason, {overlaps: 0, scenarios: runs.length}, evidenceOf(runs));
}

function adviseOnSplitBrain(cluster: Cluster): string {
	if (cluster.quorum.twoNode) {
		return isFencedFirst(cluster)
			? 'Add a QDevice in place of `two_node`: a watchdog alone cannot tell which side has to stop.'
			: 'Disable two_node: add a third vote, or fencing that reliably reaches the other node.';
	}
	if ((cluster.quorum.expectedVotes ?? Infinity) < memberVotes(cluster.members)) {
		return 'Remove `expected_votes` from corosync.conf: with fewer votes than the nodes have, a minority has quorum.';
	}
	const option = findPossibleSplit(cluster)?.option;
	if (option !== undefined) {
		return `Remove \`${option}\` from corosync.conf. A QDevice adds a vote without that risk.`;
	}
	return cluster.qdevice === null
		? 'Remove the votequorum option that gives a minority quorum.'
		: 'Place corosync-qnetd where no single node can lose it alone, shorten its heartbeats, and fence nodes before guests move.';
}
