/**
 * The log messages of Proxmox VE’s daemons, as in pve-cluster (src/pmxcfs/*.c) and pve-ha-manager (src/PVE/HA/CRM.pm, LRM.pm,
 * Manager.pm, NodeStatus.pm, Env/PVE2.pm, src/watchdog-mux.c).
 */
import type {Rule} from './sign.types.ts';
import {PROXMOX_STORAGE} from './storage.ts';
import {aboutName, failedStart, captured, ABOUT_COROSYNC} from './shared-signs.ts';

export const PMXCFS: readonly Rule[] = [
	{pattern: /node lost quorum/, kind: 'quorum-lost'},
	{pattern: /teardown filesystem/, kind: 'daemon-stopped', fields: {what: 'pmxcfs'}},
	{pattern: /node has quorum/, kind: 'quorum'},
	// `2/1697, 3/1701` lists node ids with process ids, from which the reader learns which node wrote the log.
	{pattern: /\] notice: members: ([\d/, ]+)$/, kind: 'own-id'},
	{pattern: /cpg_(?:send_message|join) (?:retry \d+|retried \d\d|failed)/, kind: 'writes-stuck'},
	// pmxcfs's library calls fail as soon as corosync is gone, for whatever reason.
	{pattern: /(?:quorum|cmap|cpg)_dispatch failed/, kind: 'daemon-away', fields: ABOUT_COROSYNC},
	{
		pattern: /(?:quorum|cmap|cpg)_initialize failed/,
		kind: 'daemon-missing',
		fields: ABOUT_COROSYNC,
	},
	{pattern: /(database or disk is full|No space left on device)/, kind: 'disk-full'},
	{
		pattern:
			/(disk I\/O error|database disk image is malformed|attempt to write a readonly database|file is not a database|found entry with duplicate name|missing directory inode|parent is not a directory|DB load failed|unable to open database)/,
		kind: 'database-broken',
	},
	{
		pattern:
			/(Unable to (?:resolve node name|get local IP address).*|fuse_mount error.*|unable to acquire pmxcfs lock.*)/,
		read: failedStart('pmxcfs'),
	},
	{pattern: /(local corosync\.conf is newer|corosync-cfgtool -R failed)/, kind: 'settings-refused'},
	{pattern: /wrote new corosync config .*\(version = (\d+)\)/, kind: 'settings-changed'},
];

export const HA_MANAGER: readonly Rule[] = [
	{pattern: /(unable to open watchdog socket.*)/, read: failedStart('the HA manager')},
	{
		pattern: /(No space left on device)/,
		read: ([what = ''], message) => [
			{kind: 'disk-full', what},
			...(message.includes('lost lock') ? [{kind: 'lock-lost'} as const] : []),
		],
	},
	{
		pattern: /loop (?:took|take) too long \((\d+) seconds\)/,
		read: captured('loop-slow', {seconds: 1}),
	},
	{
		pattern: /node '([^']+)': state changed from '(?:online' => '(unknown)|\w+' => 'online)'/,
		read: ([node = '', lost]) => ({kind: lost === '' ? 'peer-back' : 'peer-lost', names: [node]}),
	},

	{
		pattern: /unable to write lrm status file|cfs-lock '\S+' error: (?:no quorum|got lock request)/,
		kind: 'writes-stuck',
	},
	{
		pattern:
			/lost lock 'ha_(?:agent_.*|manager)_lock|status change \w+ => lost_(?:agent|manager)_lock|node needs? to be fenced/,
		kind: 'lock-lost',
	},
	{pattern: /node '([^']+)': state changed from '\w+' => 'fence'/, read: aboutName('fencing')},
	{pattern: /fencing: acknowledged - got agent lock for node '([^']+)'/, read: aboutName('fenced')},
	{
		pattern: /recover service '([^']+)' from fenced node '([^']+)' to node '([^']+)'/,
		read: ([what = '', ...names]) => ({kind: 'recovered', what, names}),
	},
	{
		pattern:
			/service '([^']+)': state changed from '(?:\w+' to 'fence|(?:fence|recovery)' to '(?:recovery|started|stopped))'/,
		kind: 'guest-fenced',
	},
	{pattern: /^watchdog closed \(disabled\)/, kind: 'watchdog-closed'},
	// A package upgrade logs `restart LRM`.
	{
		pattern: /got shutdown request with shutdown policy|(?:shutdown|reboot) LRM, /,
		kind: 'shutdown',
	},
];

export const WATCHDOG: readonly Rule[] = [
	{
		pattern: /^(watchdog (?:open|set timeout): .*|watchdog active - unable to restart)/,
		read: failedStart('watchdog-mux'),
	},
	{pattern: /client (?:\(PID \d+\) )?watchdog is about to expire/, kind: 'watchdog-warns'},
	// The line includes the process id since version 5. Posted excerpts may lack its beginning.
	{
		pattern:
			/client (?:\(PID \d+\) )?watchdog expired|(?:watchdog expired|did not stop watchdog) . disable/i,
		kind: 'watchdog-expired',
	},
];

/** pvedaemon, pvestatd, pvescheduler and vzdump log these. */
export const TASKS: readonly Rule[] = [
	// Other full disks, such as a backup target, do not concern the cluster.
	{pattern: /'\/(?:var|etc\/pve|tmp)\/(?!lib\/vz).*(No space left on device)/, kind: 'disk-full'},
	{
		pattern: /error(?: with cfs lock '\S+')?: no quorum!|cluster not ready - no quorum/,
		kind: 'not-quorate',
	},
	{
		pattern:
			/starting new backup job|INFO: Starting Backup of VM \d+|starting task UPID:\S+:vzdump:/,
		kind: 'backup',
	},
	{pattern: /starting task UPID:\S+:(?:qmigrate|vzmigrate):/, kind: 'migration'},
	{pattern: /starting task UPID:\S+:srvreload:networking:/, kind: 'network-restarted'},
	...PROXMOX_STORAGE,
];

/** The log of one task, as the web interface shows it (pve-common, src/PVE/RESTEnvironment.pm; vzdump; the migration of guests). */
export const TASK_LOG: readonly Rule[] = [
	{
		pattern:
			/^(?:TASK ERROR: |(?:\d+: [\d :-]+)?ERROR: (?=Backup of VM \d+ failed|migration aborted|storage migration for|online migrate failure))(.{1,300})/,
		read: ([error = '']) => ({kind: 'task-failed', what: error.trim()}),
	},
	{pattern: /^TASK (?:OK|WARNINGS: \d+)\s*$/, kind: 'task-done'},
];
