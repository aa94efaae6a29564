/** Compares the longest pause of the guests' storage with their disk timeout, whether the design implies that pause or a run saw it. */
import {DISK_TIMEOUT} from '../findings/read.ts';
import {FORMS} from '../../../outcome/words/forms.ts';
import type {Facts, Rule} from './rule.types.ts';
import {type Flaw, flaw} from '../findings/flaw.ts';
import type {GlusterVolume, Guest} from '../../../model/network/workload.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Row} from '../../../outcome/row.schema.ts';
import {durationMs, isLasting} from '../../../outcome/disruptions.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {guestNamed} from '../../../model/network/queries/moved-guests.ts';
import {guestsOn} from '../../../model/workload/storage/kind.ts';
import {pauseBeyondLeases} from '../../checks/recovery/hung-storage-vs-watchdog.ts';
import {pausingFailures} from '../../checks/_caveats.ts';
import {
	shorterPingTimeout,
	shortestDiskTimeoutMs,
	storagePauses,
} from '../../../model/workload/storage-pauses.ts';
import {timeMs} from '../../../model/network/times.ts';

type Pause = Pick<Flaw, 'title' | 'evidence'> & {
	readonly failures: readonly string[];
	readonly pauseMs: number;
	/** What pauses I/O, in the words that come before the time. */
	readonly cause: string;
	readonly volume: GlusterVolume | null;
};

export const pausesWithinTimeout: Rule = {
	id: 'time:guest-disk-timeout',
	titles: {pass: 'Storage pauses for less than the guests’ disk timeout'},
	category: 'storage',
	source: 'The range of `times.guestDiskTimeout`.',
	gate: false,
	find: findLongPause,
};

function findLongPause({network, consequences: rows}: Facts): readonly Flaw[] {
	const [shortestMs, timeoutMs] = [
		shortestDiskTimeoutMs(network),
		timeMs(network, 'guest-disk-timeout'),
	];
	const all = pausesOf(network, rows);
	const slowest = all.find(({pauseMs}) => pauseMs > timeoutMs) ?? all[0];
	if (slowest === undefined || slowest.pauseMs <= shortestMs) {
		return [];
	}
	const {pauseMs, cause, title, volume, evidence} = slowest;
	const isStated = network.times?.['guest-disk-timeout'] !== undefined;
	const timeout = isStated
		? formatDurationMs(timeoutMs)
		: `often ${formatDurationMs(shortestMs)} or ${formatDurationMs(timeoutMs)}`;
	const longestMs = Math.max(...all.map(pause => pause.pauseMs));
	const failures = all.filter(pause => pause.pauseMs > timeoutMs).flatMap(pause => pause.failures);
	const caveats = [{failures, cells: {storage: FORMS.cellWarning('disk-timeout')}}];
	const longer = `the disk timeout in the guests above ${formatDurationMs(longestMs)}, and write it as \`times.guestDiskTimeout\`.`;
	return [
		flaw({
			id: DISK_TIMEOUT,
			...(pauseMs > timeoutMs
				? {cause: 'disk-timeout', state: 'to-decide', caveats}
				: {cause: 'remark', state: 'note'}),
			isOpen: !isStated,
			title,
			evidence,
			// Linux restarts the timer of a request on virtio-scsi (virtio_scsi.c, virtscsi_eh_timed_out), and virtio-blk has none.
			reason:
				`${cause} ${formatDurationMs(pauseMs)}. Linux on virtio keeps waiting, but Windows and guests with emulated disks ` +
				`can get I/O errors after their disk timeout, which is ${timeout}.`,
			remedy:
				volume === null
					? `Set ${longer}`
					: `${shorterPingTimeout(volume, shortestMs)} Or set ${longer}`,
		}),
	];
}

/** A container has no disk timeout of its own. */
const isVm = (guest: Guest | undefined): boolean => guest?.kind === 'vm';

/**
 * Lists the pauses of storage. Those that the design implies come first, as their cause is known. A pause that outlasts the hosts' leases is left to
 * the check `hung-storage-vs-watchdog`, because a longer disk timeout would not help.
 */
function pausesOf(network: Network, rows: readonly Row[]): readonly Pause[] {
	const fatal = pauseBeyondLeases(network);
	const implied = storagePauses(network)
		.filter(({store}) => store !== fatal?.store && guestsOn(network.workload, store).some(isVm))
		.map((pause): Pause => ({
			...pause,
			title: `${pause.volume === null ? 'A takeover' : 'The loss of a Gluster brick'} may outlast the guests’ disk timeout`,
			failures: pausingFailures(network, pause),
			evidence: 'static',
		}));
	const coveredByLeaseCheck = fatal === undefined ? [] : pausingFailures(network, fatal);
	const seen = rows
		.filter(
			({id, demand, status}) =>
				demand !== 'accept' && status !== 'violated' && !coveredByLeaseCheck.includes(id),
		)
		.flatMap(row => pausesIn(network, row))
		.sort((a, b) => b.pauseMs - a.pauseMs);
	return [...implied, ...seen];
}

function pausesIn(network: Network, row: Row): readonly Pause[] {
	return row.outcome.disruptions
		.filter(entry => entry.state === 'paused' && !isLasting(entry) && entry.evidence !== 'static')
		.filter(entry => durationMs(entry) > timeMs(network, 'guest-disk-timeout'))
		.filter(({ids}) => ids.some(name => isVm(guestNamed(network, name))))
		.map(entry => ({
			pauseMs: durationMs(entry),
			title: 'A pause of storage may outlast the guests’ disk timeout',
			cause: `The loss of ${row.title} paused I/O for`,
			volume: null,
			failures: [row.id],
			evidence: entry.evidence,
		}));
}
