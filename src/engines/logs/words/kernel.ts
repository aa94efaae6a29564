/**
 * What Linux 2.6 to 6.17 logs about NICs, bonds, bridges, processors, memory and disks (net/sched/sch_generic.c,
 * drivers/net, net/bridge, kernel/watchdog.c, kernel/hung_task.c, mm/oom_kill.c).
 */
import {DAMAGE_IN_KERNEL} from './data-damage.ts';
import {guestKilled, GUESTS_IN_KERNEL, QEMU_NAMES} from './killed-guests.ts';
import type {Rule, LogEvent, LogEventKind, ReadSigns} from './sign.types.ts';
import {STORAGE_KERNEL} from './storage.ts';
import {captured} from './shared-signs.ts';

/** Matches the virtual interfaces that are created and removed with guests (pve-common, src/PVE/Network.pm). */
const OF_A_GUEST = /^(?:tap|veth|fwbr|fwpr|fwln|vnet|virbr|docker|br-|cali|lxc|cni|vif|wl)/;
/** Disks and buses have links and transmit timeouts too. */
const OF_A_BUS = /\b(?:ata\d|SATA|pciehp|pcieport|lpfc|qla2xxx|thunderbolt|Bluetooth|mpt\dsas|drm)/;

const portSign = (kind: LogEventKind, port: string): LogEvent | null =>
	OF_A_GUEST.test(port) ? null : {kind, what: port};

/** An event about the port that the pattern captures. */
export const aboutPort =
	(kind: LogEventKind): ReadSigns =>
	ports =>
		portSign(kind, ports.join(''));

/** Patterns for the interface's name, which every driver puts somewhere else. The first match is used. */
const PORT_IN = [
	/NETDEV WATCHDOG: (\S+) \(/,
	/\b((?:(?:eth|en[ospP]|em|nic|ib[ps]?|bond|vmbr|tap|veth|p\d+p)\d|enx[\da-f]|veth)[\w.]*)/,
	/^\S+ [\d:.a-f-]+ ([\w.-]+): /,
	/([\w.-]+):? NIC /,
	/\b([\da-f]{4}:[\da-f]{2}:[\da-f]{2}\.\d)/,
	/^([\w.-]+): /,
];

function nicSign(kind: LogEventKind, message: string): LogEvent | null {
	const port = PORT_IN.map(pattern => pattern.exec(message)?.[1]).find(Boolean);
	return port === undefined || OF_A_BUS.test(message) ? null : portSign(kind, port);
}

export const isClusterDaemon = (name: string): boolean =>
	/^(?:corosync|pmxcfs|pve-ha|watchdog|pacemaker)/.test(name);

const upOrDown = (state = ''): LogEventKind =>
	/up|forwarding/i.test(state) ? 'port-up' : 'port-down';

/** A NIC that stops for one of these reasons needs another remedy than one whose queue hangs. */
const NIC_FAULTS: readonly (readonly [detail: string, words: RegExp])[] = [
	['pcie', /PCIe link lost|rtl_\w+_cond == /i],
	['usb', /Tx status -71/i],
	['firmware', /firmware|health compromised|panic_dump/i],
];

/** Adds the link speed from a message, written as `1000 Mbps`, `10 Gbps` or `2.5Gbps/Full`. */
function withSpeed(sign: LogEvent | null, message: string): LogEvent | null {
	const [, speed, unit] = /([\d.]+) ?([MG])b(?:ps|it|\/s)/.exec(message) ?? [];
	return sign?.kind === 'port-up' && speed !== undefined
		? {...sign, speedMbps: Number(speed) * (unit === 'G' ? 1000 : 1)}
		: sign;
}

/** journald and ext4 report at a boot that their files were not closed (journal-file-util.c, fs/ext4/super.c). */
export const UNCLEAN_BOOT: Rule = {
	pattern:
		/system\.journal corrupted or uncleanly shut down|INFO: recovery required on readonly filesystem/,
	kind: 'unclean-boot',
};

export const KERNEL: readonly Rule[] = [
	UNCLEAN_BOOT,
	{pattern: /^Kernel logging \(proc\) stopped/, kind: 'log-closed'},
	...STORAGE_KERNEL,
	...DAMAGE_IN_KERNEL,
	...GUESTS_IN_KERNEL,
	{pattern: /^(?:Linux version \d|Command line: .*(?:BOOT_IMAGE|root)=)/, kind: 'boot'},
	// Since Linux 6.4 the line says how long the queue was stuck. 6.8 moved the interface to the front.
	{
		pattern: /NETDEV WATCHDOG: .*transmit (?:queue \d+ )?timed out(?: (\d+) ms)?/,
		read: ([ms = ''], message) => {
			const sign = nicSign('card-hangs', message);
			return sign === null || ms === '' ? sign : {...sign, ms: Number(ms)};
		},
	},
	// The messages of NIC drivers from Intel, Broadcom, Mellanox, Realtek, Aquantia, VMware and virtio.
	{
		pattern:
			/Detected (?:Hardware|Tx) Unit Hang|Reset adapter|tx[ _]timeout|transmit timed out, resetting|tx hang|PCIe link lost|Fatal firmware error|Firmware fatal reset|health compromised|Malicious Driver Detection|TX driver issue detected|rtl_\w+_cond == |Tx status -71|\[bnx2x_panic_dump/i,
		read: (_, message) => {
			const sign = nicSign('card-hangs', message);
			const detail = NIC_FAULTS.find(([, words]) => words.test(message))?.[0];
			return sign === null || detail === undefined ? sign : {...sign, detail};
		},
	},
	{pattern: /(?<!\S)(\S+): now running without any active interface/, kind: 'port-down'},
	{pattern: /(?<!\S)(\S+): (?:first )?active interface up/, kind: 'port-up'},
	{
		pattern: /(?:\(slave (\S+)\): )?making interface (?:(\S+) )?the new active one/,
		kind: 'bond-failover',
	},
	{
		pattern: /No 802\.3ad response from the link partner/,
		read: (_, message) => nicSign('lacp-lost', message),
	},
	// The bonding driver has two wordings (drivers/net/bonding/bond_main.c).
	{
		pattern: /\(slave (\S+)\): link status definitely (down|up)/,
		read: ([port = '', state], message) => withSpeed(portSign(upOrDown(state), port), message),
	},
	{
		pattern: /link status definitely (down|up) for interface ([^\s,]+)/,
		read: ([state, port = '']) => portSign(upOrDown(state), port),
	},
	{
		pattern:
			/(?::|NIC|Copper|SerDes|\d) [Ll]ink (?:is )?([Dd]own|DOWN|[Uu]p|UP)\b|: carrier (?:off|(on))$/,
		read: ([state, on], message) =>
			withSpeed(nicSign(on === 'on' ? 'port-up' : upOrDown(state), message), message),
	},
	{
		pattern: /: port \d+\((\S+)\) enter(?:ed|ing) (disabled|forwarding) state/,
		read: ([port = '', state]) => portSign(upOrDown(state), port),
	},
	{
		pattern: /received packet on (\S+) with own address as source address/,
		read: aboutPort('network-loop'),
	},
	{pattern: /(nf_conntrack): table full|(neighbou?r) table overflow/i, kind: 'table-full'},
	// This is also logged during an orderly restart, where systemd leaves the device armed.
	{pattern: /watchdog\d: watchdog did not stop/, kind: 'watchdog-left'},
	{pattern: /softdog: Initiating system reboot/, kind: 'watchdog-expired'},
	{pattern: /critical temperature reached|HARDWARE PROTECTION shutdown/i, kind: 'overheated'},
	{pattern: /PM: (?:suspend|hibernation) entry/, kind: 'suspended'},
	{
		pattern: /(corosync|pmxcfs|pve-ha-\w+)\[\d+\]:? (?:segfault|general protection|trap )/,
		kind: 'daemon-died',
	},
	{
		pattern:
			/Kernel panic - not syncing|BUG: (?:kernel NULL pointer|unable to handle)|kernel BUG at |^(?:Oops: )?general protection fault[,:]/,
		read: (_, message) => ({
			kind: 'panic',
			...(!message.includes('Kernel panic') && {detail: 'oops'}),
		}),
	},
	{
		pattern:
			/BUG: soft lockup - CPU#\d+ stuck for (\d+)s|rcu_\w+ (?:self-)?detected stall|Watchdog detected hard LOCKUP/,
		read: captured('lockup', {seconds: 1}),
	},
	// A container that hits its own limit logs `Memory cgroup out of memory`.
	{
		pattern: /Out of memory: Kill(?:ed)? process \d+ \(([^)]+)\)/,
		read: ([victim = '']) => [
			{kind: 'out-of-memory', what: victim},
			...(isClusterDaemon(victim) ? [{kind: 'daemon-died', what: victim} as const] : []),
			...(new RegExp(`^(?:${QEMU_NAMES})$`).test(victim) ? [guestKilled('memory')] : []),
		],
	},
	{
		pattern: /task (\S+):\d+ blocked for more than (\d+) seconds/,
		read: captured('task-hangs', {what: 1, seconds: 2}),
	},
	{
		pattern:
			/(?:I\/O|medium) error, dev (?!sr|fd|loop)([\w-]+)|Buffer I\/O error on dev(?:ice)? (?!sr|fd|loop)([\w-]+)|(nvme\d+): (?:controller is down|I\/O .*timeout)/,
		read: (disks, message) => ({
			kind: 'disk-error',
			what: disks.join(''),
			...(message.includes('medium error') && {detail: 'medium'}),
		}),
	},
	{
		pattern:
			/\[Hardware Error\]: (?:Machine check|CPU \d+: Machine Check|event severity: fatal)|BERT: Error records from previous boot/i,
		kind: 'hardware-error',
	},
];
