import {SESSION_TIMING} from '../../../model/cluster/iscsi/timing.ts';
import {
	hostDeadMs,
	renewalFailMs,
	toleratedPauseMs,
	SANLOCK_WATCHDOG_MS,
	WATCHDOG_TEST_MS,
} from '../../../model/cluster/sanlock/timing.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {LeasedDisk} from '../../../model/network/queries/leases.ts';
import type {GlusterVolume, SharedDisk} from '../../../model/network/workload.types.ts';
import {stallMsMax} from '../../../model/workload/storage/gluster.ts';
import type {Check, CheckOutcome} from '../check.types.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {
	shorterPingTimeout,
	shortestDiskTimeoutMs,
	type StoragePause,
	storagePauses,
} from '../../../model/workload/storage-pauses.ts';
import {pausingFailures} from '../_caveats.ts';
import {timeOfCluster} from '../_costs.ts';
import {FORMS} from '../../../outcome/words/forms.ts';
import {findUsedLeases} from '../_network.ts';

const TEXT = {
	noLeases: 'No watchdog guards leases on a shared disk.',
	figures: (disk: string, ioFailsMs: number, resetMs: number) =>
		`I/O to ${disk} fails ${formatDurationMs(ioFailsMs)} after its path is lost; the watchdog can fire after ${formatDurationMs(resetMs)}`,
	queues: (disk: string, setting: string) =>
		`I/O to ${disk} waits forever once no path is left (\`${setting}\`), and no signal ends a process meanwhile: the watchdog resets the node.`,
	retry: 'Set `no_path_retry` to `fail` or to a few checks.',
	nvme: 'Set `ctrl_loss_tmo` to a few times the reconnect delay of 10 s.',
	ioTimeout: (seconds: number) =>
		`sanlock’s \`io_timeout\` to ${seconds} s. The guests of a dead host can then start elsewhere only after ${formatDurationMs(hostDeadMs(1000 * seconds))}.`,
	late: 'Until then hung processes cannot be killed, and the node is reset',
};

export const hungStorageVsWatchdog: Check = {
	id: 'hung-storage-vs-watchdog',
	titles: {
		pass: 'Hung I/O fails before the watchdog fires',
		fail: 'The watchdog fires before hung I/O fails',
	},
	category: 'recovery',
	source:
		'open-iscsi, README 8.1.3: ' +
		'requests wait for node.session.timeo.replacement_timeout, and no signal ends a process meanwhile. ' +
		'sanlock, src/timeouts.h: guests are killed when the lease has run out, and the watchdog fires 50 to 60 s later.',
	gate: false,
	costs: (network, outcome) =>
		timeOfCluster(pauseBeyondLeases(network) ? 'pauseMs' : 'letsGoMs')(network, outcome),
	judge({network}) {
		const leased = findUsedLeases(network);
		if (leased === null) {
			return notApplicable(TEXT.noLeases);
		}
		const watchdogOutcome = leased.watchdog ? judgeWatchdog(leased) : notApplicable(TEXT.noLeases);
		const pause = pauseBeyondLeases(network);
		return pause === undefined
			? watchdogOutcome
			: describeLeaseExpiry(network, {leased, pause}, watchdogOutcome);
	},
	caveats(network) {
		const pause = pauseBeyondLeases(network);
		return pause === undefined
			? []
			: [
					{
						failures: pausingFailures(network, pause),
						cells: {storage: FORMS.cellWarning('leases')},
					},
				];
	},
};

/** The longest pause of the storage beneath the leases, if they may not outlast it. */
export function pauseBeyondLeases(network: Network): StoragePause | undefined {
	const leased = findUsedLeases(network);
	return leased === null
		? undefined
		: storagePauses(network).find(
				({store, pauseMs}) =>
					store === leased.store && pauseMs > toleratedPauseMs(leased.ioTimeoutMs),
			);
}

function describeLeaseExpiry(
	network: Network,
	{leased, pause}: {readonly leased: LeasedDisk; readonly pause: StoragePause},
	watchdogOutcome: CheckOutcome,
): CheckOutcome {
	const {pauseMs, volume} = pause;
	const leaseMs = toleratedPauseMs(leased.ioTimeoutMs);
	// The tolerated pause is proportional to `io_timeout`. This is the fewest whole seconds with which leases outlast the pause.
	const longer = TEXT.ioTimeout(Math.floor(pauseMs / toleratedPauseMs(1000)) + 1);
	const alsoResets = watchdogOutcome.status === 'fail';
	const remedy =
		volume === null
			? `Raise ${longer}${alsoResets ? ` ${watchdogOutcome.remedy ?? ''}` : ''}`
			: `${shorterPingTimeout(volume, Math.min(leaseMs, shortestDiskTimeoutMs(network)))} Or raise ${longer}`;
	const reason =
		`${pause.cause} ${formatDurationMs(pause.pauseMs)}. ` +
		`sanlock’s leases can expire after ${formatDurationMs(leaseMs)} of that, and it then kills the guests of healthy hosts.` +
		(alsoResets ? ` ${watchdogOutcome.reason}` : '');
	const values = {
		...watchdogOutcome.values,
		pauseMs,
		leaseMs,
	};
	// If even a lease that was just renewed expires during the pause, the guests are killed every time, and not only with bad timing.
	const gate =
		pauseMs > renewalFailMs(leased.ioTimeoutMs) &&
		network.requirements.survival.survive.component !== 'accept';
	return failed(
		{reason, remedy, title: 'Leases can expire while storage pauses', gate, flaw: 'leases-expire'},
		values,
	);
}

function judgeWatchdog(leased: LeasedDisk): CheckOutcome {
	const resetMs = resetAfterMs(leased.ioTimeoutMs);
	return leased.disk === null
		? judgeGluster(leased.volume, resetMs)
		: judgeSharedDisk(leased.disk, resetMs);
}

function iscsiRemedy(noPathWaitMs: number, limitMs: number): string {
	return noPathWaitMs > 0
		? TEXT.retry
		: `Set \`node.session.timeo.replacement_timeout\` below ${formatDurationMs(limitMs)} (5 to 15 s with multipath).`;
}

/**
 * Returns the shortest time from hung storage to a watchdog reset. The last keepalive
 * may come one test interval before the lease fails.
 */
const resetAfterMs = (ioTimeoutMs: number): number =>
	toleratedPauseMs(ioTimeoutMs) + SANLOCK_WATCHDOG_MS - WATCHDOG_TEST_MS;

/** Judges a Gluster volume, whose clients fail their requests to a silent brick after up to twice `network.ping-timeout`. */
function judgeGluster(volume: GlusterVolume, resetMs: number): CheckOutcome {
	const {name, pingTimeoutMs} = volume;
	const ioFailsMs = stallMsMax(pingTimeoutMs);
	const values = {letsGoMs: ioFailsMs, resetMs};
	const figures = TEXT.figures(name, ioFailsMs, resetMs);
	const remedy = shorterPingTimeout(volume, resetMs);
	return ioFailsMs < resetMs
		? passed(`${figures}.`, values)
		: failed({reason: `${figures}. ${TEXT.late}.`, remedy}, values);
}

function judgeSharedDisk(disk: SharedDisk, resetMs: number): CheckOutcome {
	if (disk.initiator === 'libiscsi') {
		return passed('qemu accesses the disk itself, so a hung guest can be killed at any time.');
	}
	const noPathWaitMs = disk.multipath === null ? 0 : disk.multipath.noPathWaitMs;
	const isNvme = disk.initiator === 'nvme-tcp';
	if (noPathWaitMs === null || disk.replacementTimeoutMs === null) {
		const reason = TEXT.queues(disk.name, isNvme ? 'ctrl_loss_tmo: -1' : 'no_path_retry: queue');
		return failed({reason, remedy: isNvme ? TEXT.nvme : TEXT.retry});
	}
	const {silenceMs, answerMs} = SESSION_TIMING[disk.initiator];
	const noticedMs = silenceMs + answerMs;
	const ioFailsMs = noticedMs + disk.replacementTimeoutMs + noPathWaitMs;
	const values = {letsGoMs: ioFailsMs, resetMs};
	const figures = TEXT.figures(disk.name, ioFailsMs, resetMs);
	return ioFailsMs < resetMs
		? passed(`${figures}.`, values)
		: failed(
				{
					reason: `${figures}. ${TEXT.late}.`,
					remedy: isNvme ? TEXT.nvme : iscsiRemedy(noPathWaitMs, resetMs - noticedMs),
				},
				values,
			);
}
