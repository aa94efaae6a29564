import {formatDurationMs} from '../../../core/units.ts';
import type {Fencing} from '../../../model/network/cluster.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {msgwaitMs} from '../../../model/network/queries/fencing.ts';
import type {Workload} from '../../../model/network/workload.types.ts';
import type {Check, CheckOutcome} from '../check.types.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';
import {describeFenceTimes, judgeFenceTimeout} from './_fence-timeout.ts';

const TEXT = {
	watchdog: ({watchdogMs, assumedAfterMs}: Fencing) =>
		`sbd’s watchdog resets a lost node after ${formatDurationMs(watchdogMs)}; ` +
		`the others take over after ${formatDurationMs(assumedAfterMs)} (stonith-watchdog-timeout).`,
	set: (key: string, ms: number) =>
		`Set \`${key}: ${Math.ceil(ms / 1000)}s\` in \`stack.fencing\`.`,
};

export const sbdSettings: Check = {
	id: 'sbd-settings',
	titles: {
		pass: 'The timeouts of sbd and Pacemaker match',
		fail: 'Fencing with sbd does not work safely as configured',
	},
	category: 'recovery',
	source:
		'sbd(8): with a stonith-timeout too low for msgwait no fence completes. ' +
		'sbd-cluster.c: with two_node it requires both nodes present. ' +
		'Pacemaker exits where stonith-watchdog-timeout is below SBD_WATCHDOG_TIMEOUT.',
	gate: true,
	costs: 'whole',
	judge({network}) {
		const {cluster, workload} = network;
		if (cluster?.fencing?.agent === 'fence_sbd') {
			const {fencing} = cluster;
			const values = {msgwaitMs: msgwaitMs(fencing), stonithTimeoutMs: fencing.timeoutMs};
			return (
				judgeFenceTimeout(network, fencing, values) ??
				judgeMultipath(fencing, workload) ??
				passed(describeFenceTimes(network, fencing), values)
			);
		}
		if (cluster?.fencing?.agent !== 'fence_watchdog') {
			return notApplicable('The design does not use sbd.');
		}
		return cluster.quorum.twoNode
			? failed({
					reason:
						'With `two_node`, diskless sbd needs both nodes: when one is lost, the watchdog resets the other as well.',
					remedy: 'Add a third node or a QDevice, or use `fence_sbd` with a shared disk.',
				})
			: judgeDiskless(network, cluster.fencing);
	},
};

/** Checks that sbd's watchdog outlasts the time that multipath takes to detect a failed path (sbd(8), SBD_WATCHDOG_TIMEOUT). */
function judgeMultipath(fencing: Fencing, {sharedDisks}: Workload): CheckOutcome | null {
	const disk = sharedDisks.find(
		({store, multipath}) => store === fencing.disk && multipath !== null,
	);
	const failoverMs = disk?.replacementTimeoutMs ?? 0;
	if (failoverMs <= fencing.watchdogMs) {
		return null;
	}
	return failed(
		{
			reason:
				`When a path to sbd’s disk fails, requests wait ${formatDurationMs(failoverMs)} (fast_io_fail_tmo); ` +
				`sbd declares the disk dead after ${formatDurationMs(fencing.watchdogMs)}. A node that has no peer meanwhile is reset.`,
			remedy: TEXT.set('SBD_WATCHDOG_TIMEOUT', failoverMs),
			gate: false,
		},
		{failoverMs, watchdogMs: fencing.watchdogMs},
	);
}

function judgeDiskless(network: Network, fencing: Fencing): CheckOutcome {
	const {watchdogMs, assumedAfterMs} = fencing;
	const values = {watchdogMs, assumedAfterMs};
	const timeout = judgeFenceTimeout(network, fencing, values);
	if (timeout !== null) {
		return timeout;
	}
	if (assumedAfterMs >= 2 * watchdogMs) {
		return passed(TEXT.watchdog(fencing), values);
	}
	const gate = assumedAfterMs <= watchdogMs;
	const reason =
		TEXT.watchdog(fencing) +
		(gate
			? ' Guests would run twice, so Pacemaker refuses such a timeout and shuts down.'
			: ' That leaves little time for sbd to notice the loss of quorum.');
	const remedy = TEXT.set('stonith-watchdog-timeout', 2 * watchdogMs);
	return failed({reason, remedy, gate}, values);
}
