/** /etc/vzdump.conf (vzdump(1), Configuration): a node's defaults for what a backup job leaves out. */
import type {Format} from '../facts.types.ts';
import {fileNamed, lineOptions, settingsFor} from './_lines.ts';

const SETTINGS = [
	['backup_bwlimit', /^\s*bwlimit: *(\d+)\s*$/],
	['backup_change_detection', /^\s*pbs-change-detection-mode: *(\w+)/],
] as const;

export const VZDUMP_KEYS = {
	used: 'storage schedule enabled all node bwlimit pbs-change-detection-mode',
	// They choose guests, compression, retention and notifications.
	irrelevant: `vmid pool exclude exclude-path stdexcludes mode compress pigz zstd ionice performance fleecing lockwait stopwait stop tmpdir dumpdir
		script maxfiles prune-backups protected remove notes-template mailto mailnotification notification-* quiet repeat-missed comment`,
};

export const vzdumpConf: Format = {
	...fileNamed('vzdump.conf', /^# vzdump default settings/),
	keys: {...VZDUMP_KEYS, of: lineOptions},
	read: excerpt => ({settings: settingsFor(excerpt, SETTINGS)}),
};
