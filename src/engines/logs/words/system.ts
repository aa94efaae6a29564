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
	{
		pattern:
			/(?:corosync\.service: [Mm]ain process exited, |ExecStart=\S*\/corosync .*\()code=exited, status=(\d+)/,
		read: ([status = '']) => (status === '0' ? null : corosyncExit(status)),
	},
	{
		pattern:
			/Powering [Oo]ff\.\.\.|System is (?:rebooting|powering down|halting)|The system will (?:reboot|power off|halt) now|Reached target .*(?:Reboot|Power[- ]Off|System Shutdown)\b|^Shutting down\.|Syncing filesystems and block devices|shutting down for system (?:reboot|halt)/,
		kind: 'shutdown',
	},
	// rsyslog is stopped early in a shutdown, so its files show only the first steps.
	{pattern: /^Stopped target (?:\S+ - )?Multi-User System/, kind: 'shutdown'},
	{
		pattern:
			/^Journal stopped|^Stopping (?:\S+ - )?System Logging Service|^Stopped (?:target |(?:\S+ - )?File System Check)/,
		kind: 'log-closed',
	},
	UNCLEAN_BOOT,
	{
		pattern:
			/Stopping (?:\S+ - )?(?:The Proxmox VE cluster filesystem|PVE (?:Local|Cluster) HA|Pacemaker High)/,
		kind: 'daemon-stopped',
		fields: {what: 'a cluster service'},
	},
	{
		pattern: /Stopp(?:ing|ed) (?:corosync\.service - )?Corosync Cluster Engine/,
		kind: 'daemon-stopped',
		fields: ABOUT_COROSYNC,
	},
	{
		pattern:
			/(corosync|pve-cluster|pve-ha-\w+|watchdog-mux|pacemaker|sbd)\.service: (?:[Mm]ain process exited, code=(?:killed|dumped|exited, status=[1-9])|Watchdog timeout|A process of this unit has been killed by the OOM)/,
		read: daemonDied,
	},
	// A stop that takes too long ends with the result `timeout`.
	{
		pattern:
			/(corosync|pve-cluster|pacemaker)\.service: Failed with result '(exit-code|signal|core-dump|oom-kill)'/,
		read: ([unit = '', result]) => {
			const died = daemonDied([unit]);
			return result === 'oom-kill' ? [{...died, kind: 'out-of-memory'}, died] : died;
		},
	},
	{
		pattern:
			/Job (corosync|pve-cluster|pacemaker|networking)\.service\/start deleted to break ordering cycle/,
		read: ([unit = '']) => ({
			kind: 'start-failed',
			what: `${daemonOf(unit)}: systemd left it out to break an ordering cycle`,
		}),
	},
	{
		pattern: /(corosync|pve-cluster)\.service: [Ss]tart operation timed out/,
		read: ([unit = '']) => [
			{kind: 'start-failed', what: `${daemonOf(unit)}: its start timed out`},
			daemonDied([unit]),
		],
	},
	{
		pattern:
			/Failed to start (?:\S+ - )?(?:(Corosync Cluster Engine)|The Proxmox VE cluster filesystem)/,
		read: ([corosync]) => ({kind: 'daemon-missing', what: corosync === '' ? 'pmxcfs' : 'corosync'}),
	},
	{
		pattern: /Dependency failed for (?:\S+ - )?Pacemaker High/,
		kind: 'start-failed',
		fields: {what: 'Pacemaker: a service that it needs, such as corosync or sbd, did not start'},
	},
	{
		pattern: /Failed to start (?:\S+ - )?(?:Raise network interfaces|Network initialization)/,
		kind: 'start-failed',
		fields: {what: 'networking: the interfaces did not come up'},
	},
	{
		pattern:
			/(?:Stopping|Reloading|Starting) (?:\S+\.service - )?(?:Raise network interfaces|Network (?:initialization|Service|Configuration|Manager\.\.\.)|Open vSwitch|LSB: Bring up\/down networking)/,
		kind: 'network-restarted',
	},
	// The kernel gives the same error when it has no inotify watches left.
	{
		pattern: /(No space left on device)/,
		read: ([what = ''], message) =>
			/watch|inotify/.test(message) ? null : {kind: 'disk-full', what},
	},
];

/** The last line of rsyslog (tools/rsyslogd.c), sysklogd and syslog-ng. */
export const SYSLOG: readonly Rule[] = [
	{pattern: /exiting on signal 15|syslog-ng shutting down/, kind: 'log-closed'},
];

/** The messages of NetworkManager, systemd-networkd, dhclient and ifupdown. */
export const NETWORK_MANAGERS: readonly Rule[] = [
	{
		pattern:
			/(?:bridge port|skipping slave) ([\w.-]+),? does not exist|Cannot find device "([\w.-]+)"/,
		read: aboutPort('port-missing'),
	},
	{pattern: /(?<!\S)(\S+): Lost carrier/, read: aboutPort('port-down')},
	{pattern: /(?<!\S)(\S+): Gained carrier/, read: aboutPort('port-up')},
	{pattern: /(?<!\S)(\S+): Re-?configuring with \//, read: aboutPort('network-restarted')},
	// NetworkManager was told to take the connection down (NMDeviceStateReason).
	{
		pattern:
			/device \((\S+)\): state change: activated -> deactivating \(reason '(?:user-requested|new-activation|connection-removed|unmanaged|sleeping)/,
		read: aboutPort('network-restarted'),
	},
	{
		pattern:
			/(?<!\S)(\S+): DHCP lease lost|dhcp4 \((\S+)\): state changed \w+ -> (?:expire|timeout|fail)|device \((\S+)\): state change: activated -> (?:deactivating|failed)/,
		read: aboutPort('address-lost'),
	},
];

export const CLOCK: readonly Rule[] = [
	// The clock steps of chrony and systemd-timesyncd.
	{
		pattern: /System clock was stepped by (-?[\d.]+) seconds/,
		read: ([seconds]) => ({
			kind: 'clock-stepped',
			what: Number(seconds) < 0 ? 'back' : 'forward',
			ms: Math.abs(Number(seconds)) * 1000,
		}),
	},
];

/** The messages of nut’s upsmon and apcupsd. */
export const POWER: readonly Rule[] = [
	{
		pattern: /on battery|Power failure|Running on UPS batteries|power-fail shutdown/i,
		kind: 'power-out',
	},
	{pattern: /on line power|Power is back|Mains returned/, kind: 'power-back'},
];
