/** How long each HA guest was down in the runs of single faults, by their outcomes. */
import {maxOf} from '../../../core/lists.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {Span} from '../../../engines/interface/timeline.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {clip, touching} from '../../../engines/interface/spans.ts';
import type {ObservedFault} from '../../../outcome/history/single-fault.ts';
import {acceptedRuns} from '../../impact/table.ts';
import {disruptionsOf, isLasting} from '../../../outcome/disruptions.ts';
import {type Downtime, actedSpanOf, listStops} from '../../../outcome/history/downtimes.ts';
import {faultsSpanOf} from '../../../outcome/history/read.ts';
import {movedGuests} from '../../../model/network/queries/moved-guests.ts';
import {observeSingleFaults} from '../_simulated-guests.ts';
import {readResets} from '../../../outcome/history/lasting-harm.ts';

export type GuestDowntimeInFault = {
	readonly run: ScenarioRun;
	readonly guest: string;
	/** As the table has it: from when users lost the guest until it has booted and its address has followed, with the slowest timing. */
	readonly longestMs: number;
	/** The periods until the guest was started, with this run's timing, from the fault on, or from its repair on if `waitsForRepair` is set. */
	readonly outages: readonly Span[];
	/** Whether the guest ran again: before the repair if the cluster kept quorum, or else by the end of the run. */
	readonly isBack: boolean;
	/** Whether the cluster had no quorum until the repair, so that only the time after it is counted. */
	readonly waitsForRepair: boolean;
};

/** Returns the downtime of each HA guest in each single fault that is not accepted, even if the guest was never down. */
export function listGuestDowntimes(
	network: Network,
	runs: readonly ScenarioRun[],
): readonly GuestDowntimeInFault[] {
	const all = observeSingleFaults(network, runs);
	const accepted = acceptedRuns(network, runs);
	const required = all.filter(({run}) => !accepted.has(run.id));
	// If the design accepts the failure of any component, or every fault that was run, all faults count, so that its guests are still reported on.
	return (
		network.requirements.survival.survive.component === 'accept' || required.length === 0
			? all
			: required
	).flatMap(observation => measureDowntimes(network, observation));
}

/** If quorum is lost until the repair, nothing can start earlier, so only the time after it counts. */
function measureDowntimes(
	network: Network,
	observation: ObservedFault,
): readonly GuestDowntimeInFault[] {
	const {run, timeline, fault, keepsQuorum} = observation;
	const counted = {fromMs: keepsQuorum ? fault.fromMs : fault.toMs, toMs: timeline.toMs};
	const deadlineMs = keepsQuorum ? timeline.repairMs : timeline.toMs;
	const all = listStopsInFault(network, observation);
	return movedGuests(network).map(({name: guest}) => {
		const stops = disruptionsOf(all, 'guests', guest);
		const acted = stops.map(stop => actedSpanOf(network, stop));
		const lengthsMs = stops.map(
			({fromMs, toMs, atMostMs}) =>
				((keepsQuorum ? atMostMs : toMs) ?? timeline.toMs) - Math.max(fromMs, counted.fromMs),
		);
		return {
			run,
			guest,
			longestMs: Math.round(maxOf(lengthsMs, 0)),
			outages: clip(acted, counted),
			waitsForRepair: !keepsQuorum,
			isBack: !acted.some(touching(deadlineMs)),
		};
	});
}

/** A guest that hangs on its storage has not stopped. The time after the repair is read only if a stop may reach into it. */
function listStopsInFault(
	network: Network,
	{run, timeline, lasted}: ObservedFault,
): readonly Downtime[] {
	const stopsIn = (within?: Span) =>
		listStops(network, run, within).filter(
			({state, cause}) => state === 'down' || cause.kind === 'node-frozen',
		);
	const underFault = stopsIn(faultsSpanOf(network, run));
	const goesOn =
		!lasted ||
		underFault.some(isLasting) ||
		readResets(network, run).some(({fromMs}) => fromMs >= timeline.repairMs);
	return goesOn ? stopsIn() : underFault;
}
