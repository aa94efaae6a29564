/**
 * Builds the `ip` and `bridge` commands that create Linux bridges and bonds. If the kernel cannot filter VLANs, a
 * filter in user space is put between each port and its bridge.
 */
import type {BondPort, BridgePort, PortVlans} from '../../../model/network/layer2.types.ts';
import {DEFAULT_PORT_VLANS} from '../../../model/network/vlan.ts';
import type {MissingFeatures} from './kernel-features.ts';
import {bridge, ip} from './steps.ts';
import type {ToolCall} from './steps.types.ts';
import {filterName, userSpaceFilter} from './user-space.ts';

/**
 * The bridge's timers in hundredths of a second. They are the defaults of IEEE 802.1D, set explicitly so that nothing
 * depends on the host. Without spanning tree, a port forwards at once.
 */
const TIMERS = ['hello_time', '200', 'max_age', '2000'] as const;
const FORWARD_DELAY = {none: '0', stp: '1500'} as const;

/** The interval at which the kernel checks the links of a bond's NICs (miimon). */
const LINK_CHECK_MS = '100';

/** The settings that a server's bridge and a switch have in common. */
export type Bridging = Pick<
	BridgePort,
	'spanningTree' | 'priority' | 'igmpSnooping' | 'igmpQuerier'
> & {readonly name: string; readonly mac: string; readonly mtuBytes: number};

export type BridgedPort = {
	readonly name: string;
	readonly mac: string;
	readonly mtuBytes: number;
	readonly vlans: PortVlans | null;
	/** The tags of the VLAN interfaces on this port, which take their frames before the bridge does. */
	readonly tagsBeside?: readonly number[];
	/** The port's path cost in spanning tree, on the bridge's own scale. */
	readonly cost: number;
};

export function linuxBridge(
	bridging: Bridging,
	ports: readonly BridgedPort[],
	missing: MissingFeatures,
): readonly ToolCall[] {
	const kernelFilters = !missing.has('vlan-filtering');
	const takenTags = (port: BridgedPort): readonly number[] =>
		missing.has('vlans') ? (port.tagsBeside ?? []) : [];
	/** Returns the VLANs of a port's user-space filter, or `null` if the port needs no filter. */
	const filterOf = (port: BridgedPort): PortVlans | null => {
		const vlans = (kernelFilters ? null : port.vlans) ?? EVERY_FRAME;
		const passesAll = vlans.isBridgesOwn === true && vlans.tagged === 'all';
		return passesAll && takenTags(port).length === 0 ? null : vlans;
	};
	return [
		...ports.flatMap(port => {
			const filter = filterOf(port);
			return filter === null ? [] : userSpaceFilter(port, filter, takenTags(port));
		}),
		...kernelBridge(
			bridging,
			ports.map(port => ({
				...port,
				name: filterOf(port) === null ? port.name : filterName(port),
				vlans: kernelFilters ? port.vlans : null,
			})),
		),
	];
}

const EVERY_FRAME: PortVlans = {...DEFAULT_PORT_VLANS, isBridgesOwn: true};

function kernelBridge(bridging: Bridging, ports: readonly BridgedPort[]): readonly ToolCall[] {
	const {name, mac, mtuBytes, spanningTree, priority, igmpSnooping, igmpQuerier} = bridging;
	const tree = spanningTree === 'none' ? 'none' : 'stp';
	const filtering = needsVlanFiltering(ports);
	return [
		ip(
			'link',
			'add',
			name,
			'address',
			mac,
			'type',
			'bridge',
			'forward_delay',
			FORWARD_DELAY[tree],
			...TIMERS,
			'stp_state',
			tree === 'none' ? '0' : '1',
			'priority',
			String(priority),
			'mcast_snooping',
			igmpSnooping ? '1' : '0',
			'mcast_querier',
			igmpQuerier ? '1' : '0',
			...(filtering ? ['vlan_filtering', '1'] : []),
		),
		...ports.flatMap(port => joinLinuxBridge(bridging, port)),
		...(filtering ? ports.flatMap(vlanSteps) : []),
		// The bridge itself must be in all VLANs, so that VLAN interfaces on top of it work.
		...(filtering ? [bridge('vlan', 'add', 'dev', name, 'vid', '2-4094', 'self')] : []),
		ip('link', 'set', name, 'mtu', String(mtuBytes), 'up'),
	];
}

export function joinLinuxBridge(
	{name, spanningTree}: Pick<Bridging, 'name' | 'spanningTree'>,
	port: Pick<BridgedPort, 'name' | 'cost'>,
): readonly ToolCall[] {
	return [
		ip('link', 'set', port.name, 'master', name),
		...(spanningTree === 'none'
			? []
			: [ip('link', 'set', port.name, 'type', 'bridge_slave', 'cost', String(port.cost))]),
	];
}

export const needsVlanFiltering = (ports: readonly Pick<BridgedPort, 'vlans'>[]): boolean =>
	ports.some(({vlans}) => vlans !== null);

/** Sets a port's VLANs. A new port is untagged in VLAN 1, so that is removed first if the design lists VLANs. */
function vlanSteps({name, vlans}: BridgedPort): readonly ToolCall[] {
	if (vlans === null) {
		return [bridge('vlan', 'add', 'dev', name, 'vid', '2-4094')];
	}
	const {untagged, tagged} = vlans;
	const vids = tagged === 'all' ? ['1-4094'] : tagged.map(String);
	return [
		bridge('vlan', 'del', 'dev', name, 'vid', '1'),
		...vids.map(vid => bridge('vlan', 'add', 'dev', name, 'vid', vid)),
		...(untagged === null
			? []
			: [bridge('vlan', 'add', 'dev', name, 'vid', String(untagged), 'pvid', 'untagged')]),
	];
}

/** Creates a bond with its own MAC address. A NIC must be down when it joins (bonding.rst). */
export function kernelBond(
	{name, mac, mtuBytes}: Pick<BridgedPort, 'name' | 'mac' | 'mtuBytes'>,
	{mode, lacpRate, ports, failsBack}: Pick<BondPort, 'mode' | 'lacpRate' | 'ports' | 'failsBack'>,
): readonly ToolCall[] {
	return [
		ip(
			'link',
			'add',
			name,
			'address',
			mac,
			'type',
			'bond',
			'mode',
			mode,
			'miimon',
			LINK_CHECK_MS,
			...(lacpRate === null ? [] : ['lacp_rate', lacpRate]),
			...(failsBack === true ? ['primary', ...ports.slice(0, 1)] : []),
		),
		...ports.flatMap(nic => [
			ip('link', 'set', nic, 'down'),
			ip('link', 'set', nic, 'master', name),
			ip('link', 'set', nic, 'up'),
		]),
		ip('link', 'set', name, 'mtu', String(mtuBytes), 'up'),
	];
}
