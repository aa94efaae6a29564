/** The backup job. Its storage needs the backup server's credentials, so the reader adds that. */
import {formatRateBps} from '../../../core/quantity-text.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {backupEnd} from '../../../model/workload/traffic/networks.ts';
import {kibPerSecond, when} from '../../procedures/blocks.ts';
import {runOnFirst} from '../../procedures/shell.ts';
import {proxmoxVersion} from '../../procedures/servers.ts';
import type {SetupStep} from '../export.types.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {leftToReader} from '../step-parts.ts';
import type {Network} from '../../../model/network/network.types.ts';

const TITLE = 'Backup';
const STORAGE = 'guest-backups';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;
const WEEK_MS = 7 * DAY_MS;

type Schedule = readonly [shortestGapMs: number, calendarEvent: string];

const MONTHLY: Schedule = [28 * DAY_MS, '*-*-01 00:00'];

/** The first schedule whose shortest gap reaches the design's interval is used, because a backup was proven to end within that. */
const SCHEDULES: readonly Schedule[] = [
	...[1, 2, 5, 10, 15, 20, 30].map((count): Schedule => [count * MINUTE_MS, `*/${count}`]),
	...[1, 2, 3, 4, 6, 8, 12].map((count): Schedule => [count * HOUR_MS, `*/${count}:00`]),
	[DAY_MS, '00:00'],
	[2 * DAY_MS, 'mon,wed,fri 00:00'],
	[3 * DAY_MS, 'wed,sat 00:00'],
	[WEEK_MS, 'sat 00:00'],
	[14 * DAY_MS, '*-*-01,15 00:00'],
];

export function backupStep(network: Network): SetupStep | null {
	const {backup} = network.traffic;
	const members = memberIds(network);
	const end = members.flatMap(node => backupEnd(network, node) ?? [])[0] ?? backup?.ends[0];
	if (backup === null || end === undefined) {
		return null;
	}
	const {everyMs, limitBps, isIncremental, readsContainersWhole} = backup;
	const server = `${end.device} at ${end.address}`;
	// Older versions schedule backups in cron.
	if (proxmoxVersion(network) < 7) {
		const limit = limitBps === null ? '' : `, with at most ${formatRateBps(limitBps)} a node`;
		const left = `Back up all guests to ${server} every ${formatDurationMs(everyMs)}${limit}.`;
		return leftToReader(TITLE, left);
	}
	const kind = isIncremental ? 'Proxmox Backup Server' : 'Proxmox Backup Server, NFS or SMB';
	const limit = limitBps === null ? '' : ` --bwlimit ${kibPerSecond(limitBps)}`;
	const mode = readsContainersWhole ? '' : ' --pbs-change-detection-mode metadata';
	const [gapMs, schedule] = SCHEDULES.find(([ms]) => ms >= everyMs) ?? MONTHLY;
	return {
		title: TITLE,
		left: [
			`Add ${server} as the storage \`${STORAGE}\` (${kind}). Use this address, not a name.`,
			'Choose how many backups to keep. Without `--prune-backups` all are kept, until the server is full.',
			...when(
				gapMs !== everyMs || !Number.isInteger(WEEK_MS / gapMs),
				`No schedule runs exactly every ${formatDurationMs(everyMs)}. \`${schedule}\` leaves at least ${formatDurationMs(gapMs)} between two runs.`,
			),
		],
		commands: runOnFirst(
			members,
			`pvesh create /cluster/backup --all 1 --storage ${STORAGE} --schedule '${schedule}'${limit}${mode} --prune-backups 'keep-last=<NUMBER>'`,
		),
	};
}
