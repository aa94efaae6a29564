/** How a switch's container becomes the switch of the design. */
import type {Network, Switch} from '../../../model/network/network.types.ts';
import {bridgedBondBehind, speakingBridges} from '../../../model/network/queries/spanning-tree.ts';
import {labSwitchPorts, type SwitchPort} from './aggregates.ts';
import type {MissingFeatures} from './kernel-features.ts';
import {joinLinuxBridge, kernelBond, linuxBridge, type Bridging} from './linux-bridge.ts';
import {findLabMlagMember, type LabMlagMember, type MemberPort} from './mlag-groups.ts';
import {ovsBridge, type OvsPort} from './open-vswitch.ts';
import {plainPortCost, portRateBps, rapidPortCost} from './port-cost.ts';
import {ovs} from './steps.ts';
import type {ToolCall} from './steps.types.ts';
import {userSpaceBond} from './user-space.ts';

/** The name of a switch's bridge inside its container. */
export const SWITCH_BRIDGE = 'br0';

/** Each member of a group numbers its LACP ports in a range of its own. */
const PORTS_PER_MEMBER = 256;

/** Added to a secondary's costs, so that its way to the root is the peer link and the spanning tree never blocks that. */
const SECONDARY_COST = 10;

export function switchSteps(
	network: Network,
	device: Switch,
	missing: MissingFeatures,
): readonly ToolCall[] {
	const member = findLabMlagMember(network, device.id);
	if (member !== undefined) {
		return memberSteps(network, member);
	}
	const bridging = bridgeOf(device);
	const ports = labSwitchPorts(network, device);
	const isOvs = device.implementation === 'openvswitch';
	const bonds = ports.flatMap((port, index) => {
		if (port.bond === null || (isOvs && isOvsBond(network, device, port))) {
			return [];
		}
		return isOvs || missing.has('bonding')
			? userSpaceBond(port, port.bond, {system: bridging.mac, key: index + 1, firstPort: 1})
			: kernelBond(port, port.bond);
	});
	const bridged = ports.map(port => ({
		...port,
		costs: costsOf(network, device, port),
		bond: isOvsBond(network, device, port) ? port.bond : null,
	}));
	return [
		...bonds,
		...(isOvs
			? ovsBridge({...bridging, internal: [], ports: bridged})
			: linuxBridge(
					bridging,
					bridged.map(port => ({...port, cost: port.costs.stp})),
					missing,
				)),
		...(isOvs && passesBpdusOn(network, device)
			? [ovs('set', 'bridge', bridging.name, 'other-config:forward-bpdu=true')]
			: []),
	];
}

/** Whether a switch has to pass on the BPDUs of others, which Open vSwitch would drop. */
const passesBpdusOn = (network: Network, {spanningTree, dropsBpdus}: Switch): boolean =>
	spanningTree === 'none' && dropsBpdus !== true && speakingBridges(network).length > 0;

/** Open vSwitch's own bonds need LACP and two ports, and stay out of the spanning tree, which one that can close a loop must not. */
function isOvsBond(
	network: Network,
	{id, spanningTree, ports}: Switch,
	{bond, nics}: SwitchPort,
): boolean {
	const isBetweenSwitches = ports.some(
		({over}) => over?.kind === 'bond' && nics.some(({name}) => over.ports.includes(name)),
	);
	const isBridged = nics.some(
		({name}) => bridgedBondBehind(network, {device: id, port: name}) !== null,
	);
	return (
		(bond?.lacpRate ?? null) !== null &&
		nics.length > 1 &&
		(spanningTree === 'none' || !(isBetweenSwitches || isBridged))
	);
}

/** A member of an MLAG pair or a stack; mlag-flows.ts says how it forwards. */
function memberSteps(
	network: Network,
	{device, primary, rank, ports}: LabMlagMember,
): readonly ToolCall[] {
	const bridging = {
		...bridgeOf(device),
		spanningTree: primary.spanningTree,
		priority: primary.bridgePriority,
	};
	const bonds = ports.flatMap((port, index) =>
		port.bond === null
			? []
			: userSpaceBond(port, port.bond, {
					// A shared aggregate has the group's own LACP system id. No port has that address, since the design's all begin with 02:72.
					system:
						port.shared === null ? bridging.mac : bridgeOf(primary).mac.replace(/^02:72/, '02:74'),
					key: (port.shared ?? index) + 1,
					firstPort: rank * PORTS_PER_MEMBER + 1,
				}),
	);
	const bridged = ports.map((port): OvsPort => {
		const {stp, rstp} = costsOf(network, device, port);
		const extra = rank * SECONDARY_COST;
		return {
			...port,
			bond: null,
			costs: port.isPeerLink ? {stp: 1, rstp: 1} : {stp: stp + extra, rstp: rstp + extra},
		};
	});
	return [
		...bonds,
		...ovsBridge({...bridging, internal: [], ports: bridged}),
		...ports.flatMap(roleSettings),
	];
}

/** Lets a peer link carry priority tags and all multicast. A shared aggregate leaves the spanning tree, which would take its halves for a loop. */
function roleSettings({name, isPeerLink, shared}: MemberPort): readonly ToolCall[] {
	const settings = [
		...(isPeerLink ? ['priority-tags=always', 'mcast-snooping-flood=true'] : []),
		...(shared === null ? [] : ['stp-enable=false', 'rstp-enable=false']),
	];
	return settings.map(setting => ovs('set', 'port', name, `other-config:${setting}`));
}

function bridgeOf(device: Switch): Bridging {
	const cabled = device.ports.filter(({cable}) => cable !== null);
	return {
		name: SWITCH_BRIDGE,
		// The spanning tree's tie-breaker, as the compiled network counts it.
		mac: cabled[0]?.mac ?? '02:00:00:00:00:00',
		mtuBytes: cabled.length === 0 ? 1500 : Math.min(...cabled.map(port => port.mtuBytes)),
		spanningTree: device.spanningTree,
		priority: device.bridgePriority,
		igmpSnooping: device.igmpSnooping,
		igmpQuerier: device.igmpQuerier,
	};
}

function costsOf(network: Network, {id}: Switch, {name, nics}: SwitchPort): OvsPort['costs'] {
	const rateBps = portRateBps(network, {device: id, port: nics[0]?.name ?? name});
	return {stp: plainPortCost(rateBps), rstp: rapidPortCost(rateBps)};
}

/** Returns the steps that put a replugged port back into its bridge. Open vSwitch (bridge.c, ifaces_changed) and user-space drivers need none. */
export function portSteps(
	{network, missing}: {readonly network: Network; readonly missing: MissingFeatures},
	device: Switch,
	name: string,
): readonly ToolCall[] {
	const port = labSwitchPorts(network, device).find(candidate => candidate.name === name);
	if (
		port === undefined ||
		device.implementation === 'openvswitch' ||
		(port.vlans !== null && missing.has('vlan-filtering'))
	) {
		return [];
	}
	return joinLinuxBridge(bridgeOf(device), {name, cost: costsOf(network, device, port).stp});
}
