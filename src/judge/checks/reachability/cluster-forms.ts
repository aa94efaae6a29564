import {maxOf, unorderedPairs} from '../../../core/lists.ts';
import {allOf, counted} from '../../../core/text.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {followBeliefs, healthySinceMs} from '../../../engines/interface/beliefs.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {aroundPhase, inTimeOrder} from '../../../engines/interface/timeline.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {figures} from '../_figures.ts';
import {ADD_A_TUNNEL, lacksTunnel} from '../_missing-tunnel.ts';
import {CANNOT_START, evidenceOfReadings, failed, forCluster, passed} from '../_outcome.ts';
import {findReachCause, type ReachCause} from '../_reach-causes.ts';
import {unusedTunnelAdvice} from '../_unused-tunnel.ts';
import {roundedMs} from '../_words.ts';
import type {Check, CheckOutcome} from '../check.types.ts';
import {failsFor, pairName} from '../_costs.ts';
import {unjoinedByAll} from '../../../model/network/queries/unjoined-pairs.ts';
import {forecastSurvivingStates} from '../../../outcome/forecast/surviving-states.ts';
import {corosyncLinks} from '../_network.ts';

const TEXT = {
	formed: (members: number, starts: number, slowestMs: number) =>
		`${allOf(members, 'nodes')} joined in ${counted(starts, 'start')}${slowestMs === 0 ? '' : `, within ${formatDurationMs(slowestMs)}`}.`,
	largest: (largest: number, members: number) =>
		largest === members
			? `${allOf(members, 'nodes')} joined, but never stayed together`
			: `At most ${largest} of ${members} nodes joined`,
};

export const clusterForms: Check = {
	id: 'cluster-forms',
	titles: {
		pass: 'The cluster forms',
		fail: 'The cluster does not form',
	},
	category: 'reachability',
	source:
		'corosync, exec/totemsrp.c: a membership holds only nodes that all reach each other; it never relays.',
	gate: true,
	costs: network =>
		failsFor(unjoinedByAll(network, corosyncLinks(network)).map(pair => pairName(...pair))),
	judge: forCluster(({network, runs}) => {
		const starts = runs.flatMap(run => readStart(network, run) ?? []);
		return starts.length === 0 ? judgeDesign(network) : judgeStarts(network, starts);
	}),
};

function judgeDesign(network: Network): CheckOutcome {
	const forecast = forecastSurvivingStates(network, []);
	const count = memberIds(network).length;
	if (forecast === null) {
		return CANNOT_START;
	}
	if (forecast.healthy.outcome === 'whole') {
		return passed(`${allOf(count, 'nodes')} reach each other on a common link.`, {
			members: count,
		});
	}
	const {cause, reason, remedy} = explainFailure(network);
	return failed(
		{reason: `Not all nodes can join: ${reason}.`, remedy},
		{members: count, ...figures({cause})},
	);
}

function judgeStarts(network: Network, starts: readonly ClusterStart[]): CheckOutcome {
	const evidence = evidenceOfReadings(starts);
	const count = memberIds(network).length;
	const successful = starts.flatMap(({tookMs}) => tookMs ?? []);
	const slowestMs = maxOf(successful, 0);
	const values = {
		members: count,
		starts: starts.length,
		formed: successful.length,
		slowestMs: roundedMs(slowestMs),
	};
	if (successful.length === starts.length) {
		return passed(TEXT.formed(count, starts.length, slowestMs), values, evidence);
	}
	const largest = maxOf(starts.map(start => start.largest));
	const {cause, reason, remedy} = explainFailure(network);
	const seen =
		successful.length === 0
			? TEXT.largest(largest, count)
			: `The cluster formed in only ${successful.length} of ${starts.length} starts`;
	return failed(
		{reason: `${seen}; ${reason}.`, remedy},
		{...values, ...figures({cause})},
		evidence,
	);
}

/** Explains the first pair of nodes that cannot reach each other. A missing client-to-client path takes precedence over other causes. */
function explainFailure(network: Network): Readonly<Record<'cause' | 'reason' | 'remedy', string>> {
	const causes = unorderedPairs(memberIds(network)).flatMap(pair => {
		// A pair that reaches each other on one link needs no other.
		const perRing = corosyncLinks(network).map(ring => findReachCause(network, ring, pair));
		return perRing.includes(null) ? [] : (perRing[0] ?? []);
	});
	const cause: ReachCause | undefined =
		causes.find(({kind}) => kind === 'no-client-to-client') ?? causes[0];
	return cause === undefined
		? {
				cause: 'unknown',
				reason: 'the design lets all nodes reach each other, so the cause lies elsewhere',
				remedy:
					'Check the membership and tunnel events in the histories for when they lost contact.',
			}
		: {
				cause: cause.kind,
				reason: cause.sentence,
				remedy: lacksTunnel(network) ? ADD_A_TUNNEL : (unusedTunnelAdvice(network) ?? cause.remedy),
			};
}

/** How the cluster came together in one run, before anything was broken. */
type ClusterStart = {
	readonly run: ScenarioRun;

	/** The time from the last node's start until all have joined. It is 0 if no start was seen, and `null` if they were not in one cluster at the end. */
	readonly tookMs: number | null;
	/** The largest membership that anybody reported. */
	readonly largest: number;
};

/** Returns `null` unless the run's bring-up phase ended with corosync running on every member. */
function readStart(network: Network, run: ScenarioRun): ClusterStart | null {
	const {upToEnd, hasEnded} = aroundPhase(inTimeOrder(run.events), 'bring-up');
	const members = memberIds(network);
	const {see, read} = followBeliefs(members);
	const largest = maxOf(
		upToEnd.map(event => maxOf([...see(event).values()].map(belief => belief.members.length))),
		0,
	);
	if (!hasEnded || [...read([]).values()].some(({state}) => state !== 'running')) {
		return null;
	}
	const formedMs = healthySinceMs(members, upToEnd);
	const {atMs: startedMs = Infinity} =
		upToEnd.findLast(
			event => event.kind === 'daemon' && event.daemon === 'corosync' && event.state === 'started',
		) ?? {};
	return {run, tookMs: formedMs === null ? null : Math.max(0, formedMs - startedMs), largest};
}
