/** The what-if of a run that goes on. Its answer is about the faults in force, and its timeline has the whole run. */
import {maxOf} from '../../core/lists.ts';
import {runTimeline} from '../../engines/interface/timeline.ts';
import {findRebuilds} from '../../engines/readings/ceph/rebuilds.ts';
import type {Network} from '../../model/network/network.types.ts';
import {idsOf, inState} from '../../outcome/disruptions.ts';
import {listGuestStays} from '../../outcome/history/places.ts';
import {faultsSpanOf} from '../../outcome/history/read.ts';
import {countedFrom} from '../../outcome/history/reading.ts';
import {readLastRoundTrips} from '../../outcome/history/round-trips.ts';
import {endedWithWait, type SoFar, withoutFaults} from '../../outcome/history/so-far.ts';
import {readWhereabouts, type Whereabouts} from '../../outcome/history/whereabouts.ts';
import type {Disruption} from '../../outcome/outcome.types.ts';
import {listFaultLanes, listLanesSoFar} from '../../outcome/words/lanes.ts';
import type {WhatIfFindings} from '../../report/what-if.types.ts';
import {judgeAskedFaults} from './asked-row.ts';
import {findLimits} from './limits.ts';
import {awaitsCopies} from './rebuild.ts';

export function answerSoFar(network: Network, soFar: SoFar): WhatIfFindings {
	const {run, within, rest} = soFar;
	const {faults} = runTimeline(network, run);
	const ended = faults.filter(({healed}) => healed);
	// What the earlier faults did, and how the cluster got over them, is left to the timeline.
	const isOver = ended.length === faults.length && rest !== 'under-way';
	const repairedMs = isOver
		? within.toMs
		: maxOf(
				ended.map(({toMs}) => Math.floor(toMs)),
				0,
			);
	const {outcome: all, row} = judge(network, soFar);
	const disruptions = all.disruptions.filter(
		({fromMs, toMs}) => fromMs >= repairedMs || (toMs ?? Infinity) >= within.toMs,
	);
	const outcome = {...all, disruptions};
	const inForce = withoutFaults(run, new Set(ended.map(({id}) => id)));
	const {limits, unseen} = findLimits(network, [inForce], {outcome, row, goesOn: true});
	return {
		evidence: run.evidence,
		outcome: {
			disruptions,
			unseen: [...all.unseen, ...unseen],
			roundTrips: readLastRoundTrips(network, run),
		},
		...readWhereaboutsSince(network, soFar, repairedMs),
		lanes: listLanesSoFar(network, listUpToNow(soFar), listFaultLanes(network, run, within)),
		otherSeeds: [],
		isRebuilding: awaitsCopies(network, outcome) && findRebuilds(run).isUnderWay,
		// Logs have no faults, and do not say when the cluster came to rest.
		isCutShort: rest === 'under-way' || faults.length === 0,
		limits,
	};
}

/** A guest that still boots has its end already, which no timeline shows before it has come. */
export const listUpToNow = ({outcome, within}: SoFar): readonly Disruption[] =>
	outcome.disruptions
		.filter(({fromMs}) => fromMs < within.toMs)
		.map(entry => {
			const {atMostMs: _, ...open} = entry;
			return (entry.toMs ?? 0) < within.toMs ? entry : {...open, toMs: null};
		});

/** Once the cluster is at rest, the forecast adds why something stays lost, as it does for any what-if. */
function judge(network: Network, soFar: SoFar): ReturnType<typeof judgeAskedFaults> {
	const {faults} = runTimeline(network, soFar.run);
	if (soFar.rest === 'under-way' || faults.every(({healed}) => healed)) {
		return {outcome: soFar.outcome, row: null};
	}
	const run = endedWithWait(soFar);
	const {outcome, row} = judgeAskedFaults(network, [run]);
	const {fromMs} = faultsSpanOf(network, run);
	const disruptions = outcome.disruptions.map(entry => countedFrom(-fromMs, entry));
	return {outcome: {...outcome, disruptions}, row};
}

function readWhereaboutsSince(network: Network, soFar: SoFar, sinceMs: number): Whereabouts {
	const {moved, stoppedOnPurpose, devices} = readWhereabouts(network, [soFar.run], soFar);
	const lastStays = new Map(
		[...listGuestStays(network, soFar.run)].map(([{name}, stays]) => [name, stays.at(-1)]),
	);
	const restarts = inState(soFar.outcome.disruptions, 'down');
	const restarted = idsOf(restarts.filter(({toMs}) => (toMs ?? Infinity) >= sinceMs));
	const hasMoved = (id: string): boolean =>
		(lastStays.get(id)?.fromMs ?? -1) >= sinceMs && !restarted.includes(id);
	return {
		moved: moved
			.map(({ids, node}) => ({ids: ids.filter(hasMoved), node}))
			.filter(({ids}) => ids.length > 0),
		stoppedOnPurpose: stoppedOnPurpose.filter(
			id => (lastStays.get(id)?.toMs ?? 0) < soFar.within.toMs,
		),
		devices,
	};
}
