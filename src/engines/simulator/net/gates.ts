/**
 * Models the switches and routers between wires, which drop packets when they are down, limit a storm, or have
 * forgotten a multicast receiver.
 */
import type {Network} from '../../../model/network/network.types.ts';
import {sendingMtuBytes} from '../../../model/network/queries/figures.ts';
import {GROUP_MEMBERSHIP_MS} from '../../../model/network/queries/multicast-groups.ts';
import type {World} from '../world.ts';
import type {Gates, GroupDomain} from './explore.types.ts';
import type {FabricDevice, PortEnd} from './fabric.types.ts';
import {wireBytes, type PacketGate} from './frames.ts';

export function createGates(world: World): Gates {
	const gates = new Map<FabricDevice, PacketGate>();
	const stormGates = new Map<string, PacketGate>();
	return {
		device: device => {
			const known = gates.get(device);
			if (known !== undefined) {
				return known;
			}
			const isRouter = device.device.kind === 'router';
			const gate: PacketGate = {
				delayMs: isRouter ? world.profile.routerMs : world.profile.switchMs,
				passes: () => device.powered,
				counts: false,
				isPassive: true,
			};
			gates.set(device, gate);
			return gate;
		},
		forwarder: ({device, port}, {extraBytes}) => ({
			delayMs: world.profile.routerMs,
			// For a tunnelled packet only the outer header counts, and it allows fragmentation.
			passes: (_atMs, {dontFragment, packetBytes}) =>
				device.powered &&
				!(dontFragment === true && extraBytes === 0 && packetBytes > port.mtuBytes),
			counts: false,
		}),
		stack: (start, around) => {
			const bytesMax = innerMtuBytes(world.network, start);
			if (bytesMax === null) {
				return null;
			}
			return {
				delayMs: 0,
				passes: (_atMs, {packetBytes}) => wireBytes(around, packetBytes) <= bytesMax,
				counts: false,
			};
		},
		group: (domain, receiver) => ({
			delayMs: 0,
			passes: () => !forgetsGroups(domain) || isRemembered(world, receiver),
			counts: false,
		}),
		storm: end => {
			const {device} = end.device;
			const limit = device.kind === 'switch' ? device.stormControl : null;
			const packetsPerSecond = limit?.multicastPacketsPerSecond ?? null;
			if (packetsPerSecond === null) {
				return null;
			}
			const gate = stormGates.get(end.key) ?? createStormGate(packetsPerSecond);
			stormGates.set(end.key, gate);
			return gate;
		},
	};
}

/**
 * Returns the MTU of a bond, bridge or VLAN below this interface if it is smaller, or else `null`. The cables enforce
 * the NICs' MTU.
 */
function innerMtuBytes(network: Network, {device, port}: PortEnd): number | null {
	const inner = device.device.ports.filter(({over}) => over !== null);
	if (inner.every(({mtuBytes}) => mtuBytes >= port.mtuBytes)) {
		return null;
	}
	const bytes = sendingMtuBytes(network, {device: device.device.id, port: port.name}, () => true);
	return bytes < port.mtuBytes ? bytes : null;
}

/** The burst that storm control allows, in seconds of its rate. The live lab's patch panel uses the same. */
const STORM_BURST_S = 0.1;

function createStormGate(packetsPerSecond: number): PacketGate {
	const fullCredit = Math.max(1, packetsPerSecond * STORM_BURST_S);
	let credit = fullCredit;
	let seenMs = 0;
	return {
		delayMs: 0,
		passes: atMs => {
			credit = Math.min(fullCredit, credit + ((atMs - seenMs) / 1000) * packetsPerSecond);
			seenMs = atMs;
			if (credit < 1) {
				return false;
			}
			credit -= 1;
			return true;
		},
		counts: true,
	};
}

/** Whether group memberships expire, because a bridge snoops and no querier is running. */
function forgetsGroups({forgets, queriers}: GroupDomain): boolean {
	return forgets && ![...queriers].some(({powered}) => powered);
}

/**
 * Records the IGMP reports that answered the last query. Call it before the network changes. Queriers ask every 125 s
 * (RFC 2236, 8.2), counted from the start of the simulation.
 */
export function noteReports({network, fabric, hosts, router, nowMs}: World): void {
	if (network.cluster?.transport !== 'udp' || !hasSnooping(network)) {
		return;
	}
	const askedMs = Math.floor(nowMs / QUERY_INTERVAL_MS) * QUERY_INTERVAL_MS;
	for (const end of network.cluster.rings[0]?.addresses ?? []) {
		const host = hosts.get(end.device);
		const domain = router.groupDomain(fabric.endOf(end));
		if (host?.corosyncListener && domain.forgets && !forgetsGroups(domain)) {
			host.joinedGroupMs = Math.max(host.joinedGroupMs, askedMs);
		}
	}
}

const QUERY_INTERVAL_MS = 125_000;

function hasSnooping({devices}: Network): boolean {
	return devices.some(device =>
		device.kind === 'switch'
			? device.igmpSnooping
			: device.ports.some(({over}) => over?.kind === 'bridge' && over.igmpSnooping),
	);
}

function isRemembered(world: World, receiver: FabricDevice): boolean {
	const joinedMs = world.hosts.get(receiver.device.id)?.joinedGroupMs ?? -Infinity;
	return world.nowMs - joinedMs < GROUP_MEMBERSHIP_MS;
}
