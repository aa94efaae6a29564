import {counted} from '../../../core/text.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {SAFE_WITHOUT_QUORUM_MS} from '../../../model/cluster/ha/times.ts';
import type {Network, Requirement} from '../../../model/network/network.types.ts';
import type {Check, CheckOutcome, Cost} from '../check.types.ts';
import {
	evidenceOfReadings,
	failed,
	notApplicable,
	passed,
	unknown,
	withOutcomeTitle,
} from '../_outcome.ts';
import {isMet, formatRequirementLimit, lowestLimit} from '../_requirements.ts';
import {singleFaults} from '../_single-faults.ts';
import {roundedMs, nameTests} from '../_words.ts';
import {readCheckFigures, figures} from '../_figures.ts';
import {clusterHasFormed} from '../_premises.ts';
import {costOf} from '../_costs.ts';
import {observationsOf, type ObservedFault} from '../../../outcome/history/single-fault.ts';
import {recoveryMsOf, reformMsOf} from '../../../engines/readings/recovery.ts';
import {maxBy} from 'es-toolkit/array';
import {hasHaFencing} from '../_network.ts';
import {asNote} from '../_vendor-rules.ts';

const TEXT = {
	outage: ({run, regained, keepsQuorum, outageMs}: ObservedFault) =>
		`In ${nameTests([run])}, the cluster had no working quorum ${keepsQuorum ? 'for' : 'until the repair, and then for'} ${formatDurationMs(outageMs)}` +
		(regained ? '' : ', and none at its end'),
	tested: (faults: number, lasting: number) =>
		`${counted(faults, 'fault')} tested${lasting === 0 ? '' : `; in ${lasting}, quorum is lost until the repair, and only the time after it counts`}.`,
};

/** Each run's outage stands among the values, under its id after this prefix. */
const OF_RUN = 'outageMs ';

export const outageAfterFault: Check = {
	id: 'outage-after-fault',
	titles: {
		pass: 'Quorum returns within the limit',
		fail: 'Quorum returns too late after a fault',
	},
	category: 'recovery',
	source:
		'Proxmox VE, pve-ha-manager: a node with guests that has no quorum for about 50 to 60 s resets itself.',
	gate: true,
	premises: [clusterHasFormed],
	figures: {longestMs: 'time'},
	costs: listCosts,
	judge({network, runs}) {
		const requirement = lowestLimit(network, 'outage');
		if (network.cluster === null || requirement === undefined) {
			return notApplicable('The design limits no time without quorum.');
		}
		const observations = singleFaults(network, observationsOf(network, runs));
		const longest = maxBy(observations, ({outageMs}) => outageMs);
		return longest === undefined
			? unknown('No scenario broke anything in a fully formed cluster.')
			: judgeOutages(network, requirement, {longest, observations});
	},
};

function judgeOutages(
	network: Network,
	requirement: Requirement,
	{
		longest,
		observations,
	}: {readonly longest: ObservedFault; readonly observations: readonly ObservedFault[]},
): CheckOutcome {
	const {outageMs: longestMs} = longest;
	const evidence = evidenceOfReadings(observations);
	const values = {
		...figures({longestMs: roundedMs(longestMs), limitMs: requirement.value}),
		...Object.fromEntries(
			observations.map(({run, outageMs}) => [OF_RUN + run.id, roundedMs(outageMs)]),
		),
	};
	const reason = `${TEXT.outage(longest)}; required: ${formatRequirementLimit(requirement)}.`;
	const remedy = remedyFor(network, longestMs);
	if (!isMet(requirement, longestMs) && isOfUnarmedWatchdog(network, requirement)) {
		const harmless = `${TEXT.outage(longest)}. No guest has HA, so that resets no node.`;
		return asNote(failed({reason: harmless, remedy, gate: false}, values, evidence));
	}
	if (!isMet(requirement, longestMs)) {
		return failed({reason, remedy}, values, evidence);
	}
	if (hasHaFencing(network) && longestMs > SAFE_WITHOUT_QUORUM_MS) {
		return failed(
			{
				reason: `${reason} From ${formatDurationMs(SAFE_WITHOUT_QUORUM_MS)} on, the watchdog can reset nodes with HA guests.`,
				remedy,
				gate: false,
			},
			values,
			evidence,
		);
	}
	const unsure = observations.find(({regained}) => !regained);
	const lasting = observations.filter(({keepsQuorum}) => !keepsQuorum).length;
	const inTime = passed(`${reason} ${TEXT.tested(observations.length, lasting)}`, values, evidence);
	if (unsure === undefined) {
		return lasting === 0
			? inTime
			: withOutcomeTitle(
					'Quorum returns within the limit, but only after the repair of some faults',
					inTime,
				);
	}
	return {
		...unknown(
			`Quorum had not returned ${formatDurationMs(unsure.outageMs)} after the fault in ${nameTests([unsure.run])}, when it ended.`,
			'Run that scenario with `recovery: full`.',
			evidence,
		),
		...(evidence === 'measured' && {awaits: 'simulator'}),
	};
}

/** The platform's limit is that of the watchdog, which only HA arms. A design without guests does not show that it has none. */
const isOfUnarmedWatchdog = (network: Network, {origin}: Requirement): boolean =>
	origin === 'proxmox' && network.workload.services.length > 0 && !hasHaFencing(network);

/** Blames the timers that can account for half of the outage: a tunnel's first, then corosync's. If none can, it advises a second link. */
function remedyFor({overlays, cluster}: Network, outageMs: number): string {
	const slow = overlays.find(overlay => recoveryMsOf(overlay) >= outageMs / 2);
	if (slow !== undefined) {
		return `Shorten the keepalive of ${slow.id}, or take corosync off that tunnel.`;
	}
	return reformMsOf(cluster) >= outageMs / 2
		? 'Lower token and consensus, which make up most of this time.'
		: 'Give corosync a second link that this fault does not touch. Its own timers are not what takes so long.';
}

function listCosts(
	network: Network,
	{values, evidence}: Pick<CheckOutcome, 'values' | 'evidence'>,
): readonly Cost[] {
	const {limitMs = 0} = readCheckFigures({values});
	const allowedMs = hasHaFencing(network) ? Math.min(limitMs, SAFE_WITHOUT_QUORUM_MS) : limitMs;
	return Object.entries(values).flatMap(([name, amount]) =>
		name.startsWith(OF_RUN) && Number(amount) >= allowedMs
			? {...costOf(name.slice(OF_RUN.length), 'time', Number(amount)), evidence, was: allowedMs}
			: [],
	);
}
