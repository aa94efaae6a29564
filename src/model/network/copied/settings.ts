/** What one copied setting means. The names are those of ifupdown2's addons, and of ovs-vswitchd.conf.db(5). */
import type {InterfaceSpec} from '../../design/design.types.ts';

/** An interface's keys, and what follows from its bridge and its copied lines. */
export type InterfaceSettings = InterfaceSpec & {
	/** Whether it is a bridge of Open vSwitch, or a port or VLAN of one. */
	readonly isOvs?: boolean;
	/** Whether a bond of Open vSwitch runs LACP. */
	readonly hasLacp?: boolean;
	readonly primary?: string;
	/** Whether a bond stays on its backup NIC when the primary one returns. */
	readonly keepsBackup?: boolean;
};

type PortVlans = NonNullable<InterfaceSpec['vlans']>[string];

/** The keys that a setting stands for. It is `overruled` if it cannot hold on this interface, and `null` if it is not modelled. */
type Meaning = InterfaceSettings | 'overruled' | null;

/** Reads `option value`, or Open vSwitch's `column=value`. `vlans` are those that the interface's bridge gives it. */
export function readSetting(
	setting: string,
	known: InterfaceSettings,
	vlans: PortVlans | undefined,
): Meaning {
	const [, option = '', sign, value = ''] =
		/^(?:other-config:)?([^\s=]+)([ =])(.*)/.exec(setting) ?? [];
	if (/^(ovs-)?mtu \d{3,5}$/.test(setting)) {
		return {mtu: Number(value)};
	}
	if (vlans !== undefined && /^(tag|trunks|vlan-mode)$/.test(option)) {
		return agreesWith(vlans, option, value) ? {} : 'overruled';
	}
	// Open vSwitch gets none of the options of Linux's bonds and bridges, and they get none of its columns.
	if ((sign === '=') !== (known.isOvs === true)) {
		return null;
	}
	const [, , read] = OPTIONS.find(([kind, name]) => kind === known.kind && name.test(option)) ?? [];
	return read?.(value, known) ?? null;
}

function agreesWith({untagged, tagged = []}: PortVlans, column: string, value: string): boolean {
	if (column !== 'vlan-mode') {
		return value === String(column === 'tag' ? untagged : tagged);
	}
	return untagged === undefined
		? value === 'trunk'
		: value !== 'trunk' && value.startsWith('native') === tagged.length > 0;
}

type Reader = (value: string, known: InterfaceSettings) => Meaning;

const isOn = (value: string): boolean => /^(1|on|yes|true)$/.test(value);

const numberAs =
	(key: 'tag' | 'miimon' | 'downdelay' | 'priority') =>
	(value: string): Meaning =>
		/^\d{1,6}$/.test(value) ? {[key]: Number(value)} : null;

const readPrimary: Reader = (value, {mode = '', ports = []}) => {
	// The kernel refuses a primary in any other mode (bond_options.c).
	if (!/^(active-backup|balance-[at]lb)$/.test(mode)) {
		return 'overruled';
	}
	return ports.includes(value) ? {primary: value} : null;
};

const enables =
	(protocol: 'stp' | 'rstp'): Reader =>
	(value, {spanningTree}) => {
		if (isOn(value)) {
			return {spanningTree: protocol};
		}
		return spanningTree === protocol ? 'overruled' : {};
	};

const OPTIONS: readonly (readonly [InterfaceSpec['kind'], RegExp, Reader])[] = [
	['vlan', /^tag$/, numberAs('tag')],
	['bond', /^bond-mode$/, (value, {mode}) => (value === mode ? {} : 'overruled')],
	['bond', /^bond-miimon$/, numberAs('miimon')],
	[
		'bond',
		/^bond-downdelay$/,
		(value, {hasLacp}) => (hasLacp === true ? null : numberAs('downdelay')(value)),
	],
	[
		'bond',
		/^(bond-lacp-rate|lacp-time)$/,
		value => ({lacpRate: /^(fast|1)$/.test(value) ? 'fast' : 'slow'}),
	],
	['bond', /^lacp$/, value => ({hasLacp: value !== 'off'})],
	['bond', /^bond-primary$/, readPrimary],
	[
		'bond',
		/^bond-primary-reselect$/,
		value => (/^(always|0|failure|2)$/.test(value) ? {keepsBackup: /^[f2]/.test(value)} : null),
	],
	// With mstpd, the same line starts RSTP.
	[
		'bridge',
		/^bridge-stp$/,
		(value, {spanningTree}) => ({
			spanningTree: isOn(value) ? (spanningTree === 'rstp' ? 'rstp' : 'stp') : 'none',
		}),
	],
	['bridge', /^stp-enable$/, enables('stp')],
	['bridge', /^rstp-enable$/, enables('rstp')],
	['bridge', /^(bridge-bridgeprio|r?stp-priority)$/, numberAs('priority')],
	['bridge', /^(bridge-mcsnoop|mcast-snooping-enable)$/, value => ({igmpSnooping: isOn(value)})],
	['bridge', /^bridge-mcquerier$/, value => ({igmpQuerier: isOn(value)})],
];

/** The options of layer 2, every column of Open vSwitch, and the commands that can set either. */
const OF_LAYER_2 =
	/^(bond-|bridge-|mstpctl-|link-|ovs-|[^\s=]+=)|\/(bonding|bridge)\/|type (bond|bridge)|\b(ovs-\w+|brctl|mstpctl|ifenslave|bridge) |\.sh\b/;

/** Those that only sort traffic into VLANs, spread it, pace the boot, or hold a returning link back for less than a second. */
const HARMLESS =
	/^(bridge-(vlan-aware|vids|pvid|access|allow-untagged|maxwait|waitport|hw|fd 0)|bond-(xmit-hash-policy|min-links [01]|updelay \d{1,3})|link-type)\b/;

export const isHarmless = (setting: string): boolean => HARMLESS.test(setting);

export const isOfLayerTwo = (setting: string): boolean => OF_LAYER_2.test(setting);
