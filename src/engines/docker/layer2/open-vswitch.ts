/** Creates Open vSwitch bridges on the userspace datapath. The keys are those of ovs-vswitchd.conf.db(5). */
import type {BondMode, BondPort, PortVlans} from '../../../model/network/layer2.types.ts';
import type {Bridging} from './linux-bridge.ts';
import {ovs} from './steps.ts';
import type {ToolCall} from './steps.types.ts';

export type OvsPort = {
	readonly name: string;
	readonly vlans: PortVlans | null;
	readonly costs: {readonly stp: number; readonly rstp: number};
	/** The bond's settings, or `null` if the port is a single NIC. */
	readonly bond: Pick<BondPort, 'ports' | 'mode' | 'lacpRate' | 'downdelayMs' | 'failsBack'> | null;
};

/** An interface of the server itself in one VLAN of the bridge. */
export type InternalPort = {
	readonly name: string;
	readonly mac: string;
	readonly mtuBytes: number;
	readonly tag: number;
};

export type OvsBridge = Bridging & {
	readonly internal: readonly InternalPort[];
	readonly ports: readonly OvsPort[];
};

export function ovsBridge(bridge: OvsBridge): readonly ToolCall[] {
	const {name, mac, mtuBytes, internal, ports, igmpSnooping} = bridge;
	return [
		ovs('add-br', name),
		ovs('set', 'bridge', name, 'datapath_type=netdev', `other-config:hwaddr=${quoted(mac)}`),
		ovs('set', 'interface', name, `mtu_request=${mtuBytes}`),
		...(igmpSnooping ? [snooping(name)] : []),
		...spanningTreeSteps(bridge),
		...internal.flatMap(port => internalPort(name, port)),
		...ports.flatMap(port => [
			...cablePort(name, port),
			...vlanSteps(port),
			...costSteps(bridge, port),
		]),
	];
}

/**
 * The lifetime of an IGMP membership: two query intervals plus the response time (RFC 2236, 8.4). By default, groups
 * without members are flooded.
 */
const GROUP_MEMBERSHIP_SECONDS = 260;

function snooping(name: string): ToolCall {
	return ovs(
		'set',
		'bridge',
		name,
		'mcast_snooping_enable=true',
		`other-config:mcast-snooping-aging-time=${GROUP_MEMBERSHIP_SECONDS}`,
		'other-config:mcast-snooping-disable-flood-unregistered=true',
	);
}

function spanningTreeSteps({name, spanningTree, priority}: OvsBridge): readonly ToolCall[] {
	return spanningTree === 'none'
		? []
		: [
				ovs(
					'set',
					'bridge',
					name,
					`${spanningTree}_enable=true`,
					`other-config:${spanningTree}-priority=${priority}`,
				),
			];
}

function internalPort(bridge: string, port: InternalPort): readonly ToolCall[] {
	const {name, mac, mtuBytes, tag} = port;
	return [
		ovs('add-port', bridge, name, `tag=${tag}`),
		ovs('set', 'interface', name, 'type=internal', `mac=${quoted(mac)}`, `mtu_request=${mtuBytes}`),
	];
}

function cablePort(bridge: string, {name, bond}: OvsPort): readonly ToolCall[] {
	if (bond === null) {
		return [ovs('add-port', bridge, name)];
	}
	const {ports, mode, lacpRate, downdelayMs, failsBack} = bond;
	return [
		ovs(
			'add-bond',
			bridge,
			name,
			...ports,
			`bond_mode=${ovsMode(mode)}`,
			...(lacpRate === null ? [] : ['lacp=active', `other_config:lacp-time=${lacpRate}`]),
			...(downdelayMs === undefined ? [] : [`bond_downdelay=${downdelayMs}`]),
			...(failsBack === true ? [`other_config:bond-primary=${ports[0] ?? ''}`] : []),
		),
	];
}

/** Maps a kernel bond mode to Open vSwitch's. `balance-tcp` also uses LACP, and differs only in how it spreads traffic. */
const ovsMode = (mode: BondMode): BondMode => (mode === '802.3ad' ? 'balance-tcp' : mode);

function vlanSteps({name, vlans}: OvsPort): readonly ToolCall[] {
	if (vlans === null) {
		return [];
	}
	const {untagged, tagged} = vlans;
	if (untagged !== null && tagged !== 'all' && tagged.length === 0) {
		return [ovs('set', 'port', name, 'vlan_mode=access', `tag=${untagged}`)];
	}
	// An empty list of trunks would also allow untagged frames (VLAN 0), so all VLANs are listed explicitly.
	const trunks = tagged === 'all' ? ALL_VLANS : tagged.join(',');
	return [
		untagged === null
			? ovs('set', 'port', name, 'vlan_mode=trunk', `trunks=${trunks}`)
			: ovs(
					'set',
					'port',
					name,
					'vlan_mode=native-untagged',
					`tag=${untagged}`,
					...(tagged === 'all' ? [] : [`trunks=${trunks}`]),
				),
	];
}

const ALL_VLANS = Array.from({length: 4094}, (_, index) => index + 1).join(',');

function costSteps({spanningTree}: OvsBridge, {name, costs, bond}: OvsPort): readonly ToolCall[] {
	// Open vSwitch leaves bonds out of the spanning tree (vswitchd/bridge.c, port_configure_stp and port_configure_rstp).
	return spanningTree === 'none' || bond !== null
		? []
		: [ovs('set', 'port', name, `other-config:${spanningTree}-path-cost=${costs[spanningTree]}`)];
}

/** Quotes a value for ovs-vsctl, where a colon would otherwise end it. */
const quoted = (value: string): string => `"${value}"`;
