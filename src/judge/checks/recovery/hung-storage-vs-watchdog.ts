import {SESSION_TIMING} from '../../../model/cluster/iscsi/timing.ts';
import {
	renewalFailMs,
	renewalMs,
	WATCHDOG_MS,
	WATCHDOG_TEST_MS,
} from '../../../model/cluster/sanlock/timing.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {leasedDisk} from '../../../model/network/queries/leases.ts';
import type {GlusterVolume, SharedDisk} from '../../../model/network/workload.types.ts';
import {pingTimeoutSecondsBelow, stallMsMax} from '../../../model/workload/storage/gluster.ts';
import type {Check, CheckOutcome} from '../check.types.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';

const TEXT = {
	noLeases: 'No watchdog guards leases on a shared disk.',
	libiscsi: 'qemu accesses the disk itself, so a hung guest can be killed at any time.',
	figures: (disk: string, letsGoMs: number, resetMs: number) =>
		`I/O to ${disk} fails ${formatDurationMs(letsGoMs)} after its path is lost; the watchdog can fire after ${formatDurationMs(resetMs)}`,
	queues: (disk: string, setting: string) =>
		`I/O to ${disk} waits forever once no path is left (\`${setting}\`), and no signal ends a process meanwhile: the watchdog resets the node.`,
	retry: 'Set `no_path_retry` to `fail` or to a few checks.',
	nvme: 'Set `ctrl_loss_tmo` to a few times the reconnect delay of 10 s.',
	pingTimeout: (volume: string, seconds: number) =>
		`Set \`network.ping-timeout\` of the volume ${volume} to at most ${seconds} s. A client waits for up to twice that.`,
	late: 'Until then hung processes cannot be killed, and the node is reset',
	remedy: (limitMs: number) =>
		`Set \`node.session.timeo.replacement_timeout\` below ${formatDurationMs(limitMs)} (5 to 15 s with multipath).`,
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
		'sanlock, src/timeouts.h: the watchdog fires 50 to 60 s after the lease has run out.',
	gate: false,
	judge({network}) {
		const leased = leasedDisk(network.workload);
		if (leased?.watchdog !== true || leased.guests.length === 0) {
			return notApplicable(TEXT.noLeases);
		}
		const resetMs = resetAfterMs(leased.ioTimeoutMs);
		return leased.disk === null ? onGluster(leased.volume, resetMs) : onDisk(leased.disk, resetMs);
	},
};

function iscsiRemedy(noPathWaitMs: number, limitMs: number): string {
	return noPathWaitMs > 0 ? TEXT.retry : TEXT.remedy(limitMs);
}

/**
 * Returns the shortest time from hung storage to a watchdog reset. The last renewal may be a whole renewal interval old, and
 * the last keepalive may come one test interval before the lease fails.
 */
const resetAfterMs = (ioTimeoutMs: number): number =>
	renewalFailMs(ioTimeoutMs) - renewalMs(ioTimeoutMs) + WATCHDOG_MS - WATCHDOG_TEST_MS;

/** Judges a Gluster volume, whose clients fail their requests to a silent brick after up to twice `network.ping-timeout`. */
function onGluster({name, pingTimeoutMs}: GlusterVolume, resetMs: number): CheckOutcome {
	const letsGoMs = stallMsMax(pingTimeoutMs);
	const values = {letsGoMs, resetMs};
	const figures = TEXT.figures(name, letsGoMs, resetMs);
	const remedy = TEXT.pingTimeout(name, pingTimeoutSecondsBelow(resetMs));
	return letsGoMs < resetMs
		? passed('static', `${figures}.`, values)
		: failed('static', {reason: `${figures}. ${TEXT.late}.`, remedy}, values);
}

function onDisk(disk: SharedDisk, resetMs: number): CheckOutcome {
	if (disk.initiator === 'libiscsi') {
		return passed('static', TEXT.libiscsi);
	}
	const noPathWaitMs = disk.multipath === null ? 0 : disk.multipath.noPathWaitMs;
	const isNvme = disk.initiator === 'nvme-tcp';
	if (noPathWaitMs === null || disk.replacementTimeoutMs === null) {
		const reason = TEXT.queues(disk.name, isNvme ? 'ctrl_loss_tmo: -1' : 'no_path_retry: queue');
		return failed('static', {reason, remedy: isNvme ? TEXT.nvme : TEXT.retry});
	}
	const {silenceMs, answerMs} = SESSION_TIMING[disk.initiator];
	const noticedMs = silenceMs + answerMs;
	const letsGoMs = noticedMs + disk.replacementTimeoutMs + noPathWaitMs;
	const values = {letsGoMs, resetMs};
	const figures = TEXT.figures(disk.name, letsGoMs, resetMs);
	return letsGoMs < resetMs
		? passed('static', `${figures}.`, values)
		: failed(
				'static',
				{
					reason: `${figures}. ${TEXT.late}.`,
					remedy: isNvme ? TEXT.nvme : iscsiRemedy(noPathWaitMs, resetMs - noticedMs),
				},
				values,
			);
}
