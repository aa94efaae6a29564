/** The backup job. Its storage needs the backup server's credentials, so the reader adds that. */
import {formatRateBps} from '../../../core/quantity-text.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {backupEnd} from '../../../model/workload/traffic/networks.ts';
import {kibPerSecond, when} from '../../procedures/blocks.ts';
import {scheduleOf} from '../../procedures/schedule.ts';
import {runOnFirst} from '../../procedures/shell.ts';
import {proxmoxVersion} from '../../procedures/servers.ts';
import type {SetupStep} from '../export.types.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {leftToReader} from '../step-parts.ts';
import type {Network} from '../../../model/network/network.types.ts';

const TITLE = 'Backup';
const STORAGE = 'guest-backups';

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
	const {event, shortestGapMs} = scheduleOf(everyMs);
	return {
		title: TITLE,
		left: [
			`Add ${server} as the storage \`${STORAGE}\` (${kind}). Use this address, not a name.`,
			'Choose how many backups to keep. Without `--prune-backups` all are kept, until the server is full.',
			...when(
				shortestGapMs < everyMs,
				`No schedule runs exactly every ${formatDurationMs(everyMs)}. ` +
					`\`${event}\` runs more often, so check that a backup ends within ${formatDurationMs(shortestGapMs)}.`,
			),
		],
		commands: runOnFirst(
			members,
			`pvesh create /cluster/backup --all 1 --storage ${STORAGE} --schedule '${event}'${limit}${mode} --prune-backups 'keep-last=<NUMBER>'`,
		),
	};
}
