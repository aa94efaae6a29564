/**
 * The log messages of Proxmox VE’s daemons, as in pve-cluster (src/pmxcfs/*.c) and pve-ha-manager (src/PVE/HA/CRM.pm, LRM.pm,
 * Manager.pm, NodeStatus.pm, Env/PVE2.pm, src/watchdog-mux.c).
 */
import type {Rule} from './sign.types.ts';
import {PROXMOX_STORAGE} from './storage.ts';
import {aboutName, failedStart, captured, ABOUT_COROSYNC} from './shared-signs.ts';

export const PMXCFS: readonly Rule[] = [
	[/node lost quorum/, 'quorum-lost'],
	[/teardown filesystem/, 'daemon-stopped', {what: 'pmxcfs'}],
	[/node has quorum/, 'quorum'],
	// `2/1697, 3/1701` lists node ids with process ids, from which the reader learns which node wrote the log.
	[/\] notice: members: ([\d/, ]+)$/, 'own-id'],
	[/cpg_(?:send_message|join) (?:retry \d+|retried \d\d|failed)/, 'writes-stuck'],
	// pmxcfs's library calls fail as soon as corosync is gone, for whatever reason.
	[/(?:quorum|cmap|cpg)_dispatch failed/, 'daemon-away', ABOUT_COROSYNC],
	[/(?:quorum|cmap|cpg)_initialize failed/, 'daemon-missing', ABOUT_COROSYNC],
	[/(database or disk is full|No space left on device)/, 'disk-full'],
	[
		/(disk I\/O error|database disk image is malformed|attempt to write a readonly database|file is not a database|found entry with duplicate name|missing directory inode|parent is not a directory|DB load failed|unable to open database)/,
		'database-broken',
	],
	[
		/(Unable to (?:resolve node name|get local IP address).*|fuse_mount error.*|unable to acquire pmxcfs lock.*)/,
		failedStart('pmxcfs'),
	],
	[/(local corosync\.conf is newer|corosync-cfgtool -R failed)/, 'settings-refused'],
	[/wrote new corosync config .*\(version = (\d+)\)/, 'settings-changed'],
];

export const HA_MANAGER: readonly Rule[] = [
	[/(unable to open watchdog socket.*)/, failedStart('the HA manager')],
	[
		/(No space left on device)/,
		([what = ''], message) => [
			{kind: 'disk-full', what},
			...(message.includes('lost lock') ? [{kind: 'lock-lost'} as const] : []),
		],
	],
	[/loop (?:took|take) too long \((\d+) seconds\)/, captured('loop-slow', 'seconds')],
	[
		/node '([^']+)': state changed from '(?:online' => '(unknown)|\w+' => 'online)'/,
		([node = '', lost]) => ({kind: lost === '' ? 'peer-back' : 'peer-lost', names: [node]}),
	],

	[
		/unable to write lrm status file|cfs-lock '\S+' error: (?:no quorum|got lock request)/,
		'writes-stuck',
	],
	[
		/lost lock 'ha_(?:agent_.*|manager)_lock|status change \w+ => lost_(?:agent|manager)_lock|node needs? to be fenced/,
		'lock-lost',
	],
	[/node '([^']+)': state changed from '\w+' => 'fence'/, aboutName('fencing')],
	[/fencing: acknowledged - got agent lock for node '([^']+)'/, aboutName('fenced')],
	[
		/recover service '([^']+)' from fenced node '([^']+)' to node '([^']+)'/,
		([what = '', ...names]) => ({kind: 'recovered', what, names}),
	],
	[
		/service '([^']+)': state changed from '(?:\w+' to 'fence|(?:fence|recovery)' to '(?:recovery|started|stopped))'/,
		'guest-fenced',
	],
	[/^watchdog closed \(disabled\)/, 'watchdog-closed'],
	// A package upgrade logs `restart LRM`.
	[/got shutdown request with shutdown policy|(?:shutdown|reboot) LRM, /, 'shutdown'],
];

export const WATCHDOG: readonly Rule[] = [
	[
		/^(watchdog (?:open|set timeout): .*|watchdog active - unable to restart)/,
		failedStart('watchdog-mux'),
	],
	[/client (?:\(PID \d+\) )?watchdog is about to expire/, 'watchdog-warns'],
	// The line includes the process id since version 5. Posted excerpts may lack its beginning.
	[
		/client (?:\(PID \d+\) )?watchdog expired|(?:watchdog expired|did not stop watchdog) . disable/i,
		'watchdog-expired',
	],
];

/** pvedaemon, pvestatd, pvescheduler and vzdump log these. */
export const TASKS: readonly Rule[] = [
	// Other full disks, such as a backup target, do not concern the cluster.
	[/'\/(?:var|etc\/pve|tmp)\/(?!lib\/vz).*(No space left on device)/, 'disk-full'],
	[/error(?: with cfs lock '\S+')?: no quorum!|cluster not ready - no quorum/, 'not-quorate'],
	[
		/starting new backup job|INFO: Starting Backup of VM \d+|starting task UPID:\S+:vzdump:/,
		'backup',
	],
	[/starting task UPID:\S+:(?:qmigrate|vzmigrate):/, 'migration'],
	[/starting task UPID:\S+:srvreload:networking:/, 'network-restarted'],
	...PROXMOX_STORAGE,
];

/** The log of one task, as the web interface shows it (pve-common, src/PVE/RESTEnvironment.pm; vzdump; the migration of guests). */
export const TASK_LOG: readonly Rule[] = [
	[
		/^(?:TASK ERROR: |(?:\d+: [\d :-]+)?ERROR: (?=Backup of VM \d+ failed|migration aborted|storage migration for|online migrate failure))(.{1,300})/,
		([error = '']) => ({kind: 'task-failed', what: error.trim()}),
	],
	[/^TASK (?:OK|WARNINGS: \d+)\s*$/, 'task-done'],
];
