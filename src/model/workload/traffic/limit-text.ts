/** A bandwidth limit in the unit of its field in Proxmox VE. A figure in Mbit/s, typed there, would allow eight times as much. */

/** The fields of the web interface (pve-manager: dc/OptionView.js, grid/Replication.js, the backup job's and the NIC's dialogs). */
export const LIMIT_FIELDS = {
	migration: {what: 'each migration', place: 'datacenter options', unit: 'MiB/s'},
	replication: {what: 'each replication job', place: 'its rate limit', unit: 'MB/s'},
	backup: {what: 'each node’s backup', place: 'in the job', unit: 'MiB/s'},
	guests: {what: 'each guest’s NIC', place: 'its rate limit', unit: 'MB/s'},
} as const;

export type LimitedKind = keyof typeof LIMIT_FIELDS;

const UNIT_BPS = {'MiB/s': 8 * 2 ** 20, 'MB/s': 8e6};

/** Formats a limit such as `23 MiB/s`, rounded down so that it allows no more than was tried. */
export function formatRateLimit(kind: LimitedKind, limitBps: number): string {
	const {unit} = LIMIT_FIELDS[kind];
	const value = limitBps / UNIT_BPS[unit];
	const steps = value < 10 ? 100 : 1;
	return `${Math.floor(value * steps) / steps} ${unit}`;
}
