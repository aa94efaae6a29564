/** What runs showed of HA guests: how long each was down, and which nodes' watchdogs fired. */
import {uniq} from 'es-toolkit/array';
import {formatCommand} from '../../core/design-commands.ts';
import type {DeviceId} from '../../core/ids.ts';
import {maxOf} from '../../core/lists.ts';
import {followBeliefs, isQuorate} from '../../engines/interface/beliefs.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {recordsGuests} from '../../engines/interface/guest-spans.ts';
import {inTimeOrder, type Span} from '../../engines/interface/timeline.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {CheckOutcome, CheckInput} from './check.types.ts';
import {
	bootAfterMs,
	downtimeOf,
	type GuestInRun,
	ranTwice,
} from '../../engines/readings/harm/downtime.ts';
import {describeSplitLength} from '../../engines/readings/harm/splits.ts';
import {divergedStores} from '../../engines/readings/harm/incidents.ts';
import {isReset} from '../../engines/readings/harm/incidents.ts';
import {clip, lengthOf} from '../../engines/interface/spans.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {singleFaults} from './_single-faults.ts';
import {unknown, failed, evidenceOf} from './_outcome.ts';
import {outcomeFlags} from './_flags.ts';
import {observationsOf, type ObservedFault} from '../../outcome/history/single-fault.ts';
import {acceptedRuns} from '../impact/table.ts';
import {disruptionsOf, durationMs, isRestart} from '../../outcome/disruptions.ts';
import {summariseRunOutcome} from '../impact/row.ts';
import {nameTests, roundedMs} from './_words.ts';
import {joined} from '../../core/text.ts';
import {toIds} from '../../core/named-items.ts';

/**
 * Returns `unknown` for a check that the live lab cannot answer, because Debian has no package of Proxmox VE's HA manager. The
 * outcome is marked, so that a comparison of the engines does not count it as a disagreement.
 */
export function leftToSimulator(
	network: Network,
	reason = 'No scenario showed where guests run.',
): CheckOutcome {
	const remedy = `Run \`${formatCommand('prove', network)} --engine simulator\`: the live lab has no HA manager.`;
	return {...unknown(reason, remedy), values: outcomeFlags({simulatorOnly: true})};
}

export type GuestDowntimeInFault = {
	readonly run: ScenarioRun;
	readonly guest: string;
	/** As the table has it: from when users lost the guest until it has booted and its address has followed, with the slowest timing. */
	readonly longestMs: number;
	/** The periods in which the guest was down, from the fault on, or from its repair on if `waitsForRepair` is set. */
	readonly outages: readonly Span[];
	/** Whether the guest ran again: before the repair if the cluster kept quorum, or else by the end of the run. */
	readonly isBack: boolean;
	/** Whether the cluster had no quorum until the repair, so that only the time after it is counted. */
	readonly waitsForRepair: boolean;
};

export type WatchdogReset = {
	readonly run: ScenarioRun;
	readonly node: DeviceId;
	/** Whether another node was quorate and could take over the guests. */
	readonly othersHadQuorum: boolean;
};

/** Returns the runs that record where guests run. Those of the live lab do not. */
export function runsWithGuests(runs: readonly ScenarioRun[]): readonly ScenarioRun[] {
	return runs.filter(recordsGuests);
}

/** Returns the single faults that hit a healthy cluster, in the runs that record its guests. */
function observeSingleFaults(
	network: Network,
	runs: readonly ScenarioRun[],
): readonly ObservedFault[] {
	return singleFaults(network, observationsOf(network, runsWithGuests(runs)));
}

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
	).flatMap(observation =>
		downtimeOf(network, observation.run)
			.guests.filter(({isManaged}) => isManaged)
			.map(guest => measureDowntime(network, observation, guest)),
	);
}

/** Returns a guest's downtime in one fault. If quorum is lost until the repair, nothing can start earlier, so only the time after it counts. */
function measureDowntime(
	network: Network,
	{run, timeline, fault, keepsQuorum}: ObservedFault,
	downtime: GuestInRun,
): GuestDowntimeInFault {
	const {name: guest, away} = downtime;

	const fromMs = keepsQuorum ? fault.fromMs : fault.toMs;
	const deadlineMs = keepsQuorum ? timeline.repairMs : timeline.toMs;
	const outages = clip(away, {fromMs, toMs: timeline.toMs});
	const {disruptions} = summariseRunOutcome(network, run);
	const entries = disruptionsOf(disruptions, 'guests', guest);
	const restartsMs = keepsQuorum ? entries.filter(isRestart).map(durationMs) : [];
	// An outcome ends with the repair, so it does not time what lasted beyond that.
	const seenMs = outages.map(span => lengthOf(span) + bootAfterMs(network, downtime, span));
	const addressMoves = disruptionsOf(disruptions, 'users', guest).some(
		({cause}) => cause.kind === 'address-moves',
	);
	const addressMs = addressMoves ? (downtime.guest.users?.addressMovesMs ?? 0) : 0;
	return {
		run,
		guest,
		longestMs: maxOf([...restartsMs, ...seenMs], 0) + addressMs,
		outages,
		waitsForRepair: !keepsQuorum,
		isBack: !away.some(gap => gap.fromMs <= deadlineMs && gap.toMs >= deadlineMs),
	};
}

/** Lists every reset of a node by its watchdog, in the runs of single faults. */
export function listWatchdogResets(
	network: Network,
	runs: readonly ScenarioRun[],
): readonly WatchdogReset[] {
	return observeSingleFaults(network, runs).flatMap(({run}) => listResetsInRun(network, run));
}

function listResetsInRun({cluster}: Network, run: ScenarioRun): readonly WatchdogReset[] {
	const beliefs = followBeliefs(memberIds({cluster}));
	return inTimeOrder(run.events).flatMap((event): readonly WatchdogReset[] => {
		const now = beliefs.see(event);
		if (!isReset(event)) {
			return [];
		}
		const othersHadQuorum = [...now].some(
			([node, belief]) => node !== event.node && isQuorate(belief),
		);
		return [{run, node: event.node, othersHadQuorum}];
	});
}

/** Describes each distinct reset, such as `node1 in “Loss of one uplink: uplink1”`. */
export function labelResets(found: readonly WatchdogReset[]): readonly string[] {
	return uniq(found.map(({node, run}) => `${node} in “${run.title}”`));
}

/** Fails a check if a guest ran on several servers in one of these runs. `by` says what is followed: the running guest, or its sanlock lease. */
export function judgeGuestOverlaps(
	{network, runs}: CheckInput,
	by: 'service' | 'lease',
	remedy: string,
): CheckOutcome | null {
	const overlaps = runs.flatMap(run =>
		network.workload.services.flatMap(guest =>
			ranTwice(run, by, guest.name).map(span => ({run, guest, span})),
		),
	);
	const [longest] = overlaps.toSorted((a, b) => lengthOf(b.span) - lengthOf(a.span));
	if (longest === undefined) {
		return null;
	}
	const {
		run,
		guest: {name, storage},
		span,
	} = longest;
	const sharesDisk = storage !== 'local' && !divergedStores(run.events).includes(storage);
	const harm = sharesDisk
		? ', both writing to the same disk'
		: ', each writing to its own copy of the disk';
	const reason =
		`In ${nameTests([run])}, ${name} ran on ${joined(span.nodes)} at the same time ${describeSplitLength(network, run, span)}` +
		`${storage === 'none' ? '' : harm}.`;
	const shown = uniq(overlaps.map(overlap => overlap.run));
	return failed(
		{reason, remedy},
		{
			twice: overlaps.length,
			longestMs: roundedMs(lengthOf(span)),
			scenarios: toIds(shown).join(', '),
		},
		evidenceOf(shown),
	);
}
