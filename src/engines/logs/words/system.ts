/** What systemd and other services log about the node, its addresses and its shutdown. */
import {corosyncExit} from './corosync.ts';
import {UNCLEAN_BOOT, aboutPort} from './kernel.ts';
import type {Rule, LogEvent} from './sign.types.ts';
import {ABOUT_COROSYNC} from './shared-signs.ts';

const daemonOf = (unit: string): string => (unit === 'pve-cluster' ? 'pmxcfs' : unit);

const daemonDied = ([unit = '']: readonly string[]): LogEvent => ({
	kind: 'daemon-died',
	what: daemonOf(unit),
});

/** The messages of process 1, logind and journald. A user’s own systemd reaches a shutdown target at every logout. */
export const SYSTEMD: readonly Rule[] = [
	// This matches both the journal and the output of `systemctl status`.
	[
		/(?:corosync\.service: [Mm]ain process exited, |ExecStart=\S*\/corosync .*\()code=exited, status=(\d+)/,
		([status = '']) => (status === '0' ? null : corosyncExit(status)),
	],
	[
		/Powering [Oo]ff\.\.\.|System is (?:rebooting|powering down|halting)|The system will (?:reboot|power off|halt) now|Reached target .*(?:Reboot|Power[- ]Off|System Shutdown)\b|^Shutting down\.|Syncing filesystems and block devices|shutting down for system (?:reboot|halt)/,
		'shutdown',
	],
	// rsyslog is stopped early in a shutdown, so its files show only the first steps.
	[/^Stopped target (?:\S+ - )?Multi-User System/, 'shutdown'],
	[
		/^Journal stopped|^Stopping (?:\S+ - )?System Logging Service|^Stopped (?:target |(?:\S+ - )?File System Check)/,
		'log-closed',
	],
	UNCLEAN_BOOT,
	[
		/Stopping (?:\S+ - )?(?:The Proxmox VE cluster filesystem|PVE (?:Local|Cluster) HA|Pacemaker High)/,
		'daemon-stopped',
		{what: 'a cluster service'},
	],
	[
		/Stopp(?:ing|ed) (?:corosync\.service - )?Corosync Cluster Engine/,
		'daemon-stopped',
		ABOUT_COROSYNC,
	],
	[
		/(corosync|pve-cluster|pve-ha-\w+|watchdog-mux|pacemaker|sbd)\.service: (?:[Mm]ain process exited, code=(?:killed|dumped|exited, status=[1-9])|Watchdog timeout|A process of this unit has been killed by the OOM)/,
		daemonDied,
	],
	// A stop that takes too long ends with the result `timeout`.
	[
		/(corosync|pve-cluster|pacemaker)\.service: Failed with result '(exit-code|signal|core-dump|oom-kill)'/,
		([unit = '', result]) => {
			const died = daemonDied([unit]);
			return result === 'oom-kill' ? [{...died, kind: 'out-of-memory'}, died] : died;
		},
	],
	[
		/Job (corosync|pve-cluster|pacemaker|networking)\.service\/start deleted to break ordering cycle/,
		([unit = '']) => ({
			kind: 'start-failed',
			what: `${daemonOf(unit)}: systemd left it out to break an ordering cycle`,
		}),
	],
	[
		/(corosync|pve-cluster)\.service: [Ss]tart operation timed out/,
		([unit = '']) => [
			{kind: 'start-failed', what: `${daemonOf(unit)}: its start timed out`},
			daemonDied([unit]),
		],
	],
	[
		/Failed to start (?:\S+ - )?(?:(Corosync Cluster Engine)|The Proxmox VE cluster filesystem)/,
		([corosync]) => ({kind: 'daemon-missing', what: corosync === '' ? 'pmxcfs' : 'corosync'}),
	],
	[
		/Dependency failed for (?:\S+ - )?Pacemaker High/,
		'start-failed',
		{what: 'Pacemaker: a service that it needs, such as corosync or sbd, did not start'},
	],
	[
		/Failed to start (?:\S+ - )?(?:Raise network interfaces|Network initialization)/,
		'start-failed',
		{what: 'networking: the interfaces did not come up'},
	],
	[
		/(?:Stopping|Reloading|Starting) (?:\S+\.service - )?(?:Raise network interfaces|Network (?:initialization|Service|Configuration|Manager\.\.\.)|Open vSwitch|LSB: Bring up\/down networking)/,
		'network-restarted',
	],
	// The kernel gives the same error when it has no inotify watches left.
	[
		/(No space left on device)/,
		([what = ''], message) => (/watch|inotify/.test(message) ? null : {kind: 'disk-full', what}),
	],
];

/** The last line of rsyslog (tools/rsyslogd.c), sysklogd and syslog-ng. */
export const SYSLOG: readonly Rule[] = [
	[/exiting on signal 15|syslog-ng shutting down/, 'log-closed'],
];

/** The messages of NetworkManager, systemd-networkd, dhclient and ifupdown. */
export const NETWORK_MANAGERS: readonly Rule[] = [
	[
		/(?:bridge port|skipping slave) ([\w.-]+),? does not exist|Cannot find device "([\w.-]+)"/,
		aboutPort('port-missing'),
	],
	[/(?<!\S)(\S+): Lost carrier/, aboutPort('port-down')],
	[/(?<!\S)(\S+): Gained carrier/, aboutPort('port-up')],
	[/(?<!\S)(\S+): Re-?configuring with \//, aboutPort('network-restarted')],
	// NetworkManager was told to take the connection down (NMDeviceStateReason).
	[
		/device \((\S+)\): state change: activated -> deactivating \(reason '(?:user-requested|new-activation|connection-removed|unmanaged|sleeping)/,
		aboutPort('network-restarted'),
	],
	[
		/(?<!\S)(\S+): DHCP lease lost|dhcp4 \((\S+)\): state changed \w+ -> (?:expire|timeout|fail)|device \((\S+)\): state change: activated -> (?:deactivating|failed)/,
		aboutPort('address-lost'),
	],
];

export const CLOCK: readonly Rule[] = [
	// The clock steps of chrony and systemd-timesyncd.
	[
		/System clock was stepped by (-?[\d.]+) seconds/,
		([seconds]) => ({
			kind: 'clock-stepped',
			what: Number(seconds) < 0 ? 'back' : 'forward',
			ms: Math.abs(Number(seconds)) * 1000,
		}),
	],
];

/** The messages of nut’s upsmon and apcupsd. */
export const POWER: readonly Rule[] = [
	[/on battery|Power failure|Running on UPS batteries|power-fail shutdown/i, 'power-out'],
	[/on line power|Power is back|Mains returned/, 'power-back'],
];
