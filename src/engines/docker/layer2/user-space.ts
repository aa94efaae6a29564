/** Bonds and VLANs without the kernel's drivers: a TAP device each, served by lab/tools/bond.c or vlan.c. */
import type {BondMode, BondPort, PortVlans, VlanPort} from '../../../model/network/layer2.types.ts';
import type {Port} from '../../../model/network/network.types.ts';
import {ip} from './steps.ts';
import type {ToolCall} from './steps.types.ts';

type Interface = Pick<Port, 'name' | 'mac' | 'mtuBytes'>;

/**
 * The user-space mode for each bond mode. Adaptive load balancing fails over like active-backup, and its balancing is
 * not modelled.
 */
const MODES: Readonly<Record<BondMode, string>> = {
	'active-backup': 'active-backup',
	'balance-tlb': 'active-backup',
	'balance-alb': 'active-backup',
	'balance-slb': 'active-backup',
	'balance-rr': 'balance-rr',
	'balance-xor': 'balance-xor',
	broadcast: 'broadcast',
	'802.3ad': '802.3ad',
	'balance-tcp': '802.3ad',
};

/** How a switch names itself and the aggregate in LACP. */
export type LacpIdentity = {
	readonly system: string;
	readonly key: number;
	readonly firstPort: number;
};

export function userSpaceBond(
	bond: Interface,
	{mode, lacpRate, ports}: Pick<BondPort, 'mode' | 'lacpRate' | 'ports'>,
	atSwitch?: LacpIdentity,
): readonly ToolCall[] {
	const options = [
		...(lacpRate === 'fast' ? ['--fast'] : []),
		...(atSwitch === undefined
			? []
			: [
					'--switch',
					`--system=${atSwitch.system}`,
					`--key=${atSwitch.key}`,
					`--first-port=${atSwitch.firstPort}`,
				]),
	];
	return [
		...tapDevice(bond),
		...ports.map(withoutArp),
		{tool: 'rp-bond', words: [...options, MODES[mode], bond.name, ...ports]},
	];
}

export function userSpaceVlan(vlan: Interface, {port, tag}: VlanPort): readonly ToolCall[] {
	return [
		...tapDevice(vlan),
		{tool: 'rp-vlan', words: ['interface', vlan.name, port, String(tag)]},
	];
}

/**
 * Names the filter device that joins a bridge in the port's place. It uses the MAC address, because an extended port
 * name might be too long.
 */
export const filterName = ({mac}: Pick<Port, 'mac'>): string => `rp${mac.replaceAll(':', '')}`;

/**
 * Creates a VLAN filter for a bridge port. `takenTags` belong to VLAN interfaces on the port, so the bridge does not
 * get their frames.
 */
export function userSpaceFilter(
	port: Interface,
	{untagged, tagged, isBridgesOwn}: PortVlans,
	takenTags: readonly number[],
): readonly ToolCall[] {
	const name = filterName(port);
	const vlans = [
		isBridgesOwn ? 'own' : String(untagged ?? 0),
		...(tagged === 'all' ? [tagged] : tagged.map(String)),
		...takenTags.map(tag => `!${tag}`),
	];
	return [
		...tapDevice({...port, name}),
		withoutArp(port.name),
		{tool: 'rp-vlan', words: ['port', name, port.name, ...vlans]},
	];
}

/** The kernel still sees the frames of a port that a process has taken over, and would answer ARP with that port's MAC address. */
const withoutArp = (port: string): ToolCall => ip('link', 'set', 'dev', port, 'arp', 'off');

const tapDevice = ({name, mac, mtuBytes}: Interface): readonly ToolCall[] => [
	ip('tuntap', 'add', 'dev', name, 'mode', 'tap'),
	ip('link', 'set', 'dev', name, 'address', mac, 'mtu', String(mtuBytes), 'up'),
];
