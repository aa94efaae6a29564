/**
 * Which ports a spanning tree blocks once it has settled: the bridge with the lowest priority (then hardware address) is
 * the root, every other bridge reaches it through its cheapest port, every wire through its cheapest bridge, and the
 * rest blocks (IEEE 802.1D-2004, 17.3 and 17.6). STP and RSTP settle on the same tree. A switch that speaks neither is
 * part of the wire, unless it drops their messages.
 */
import {groupBy} from '../../../core/group-by.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {Network, PortRef, Switch} from '../network.types.ts';
import {floodBy} from './flood.ts';
import {passesFramesOn} from './flooded-ports.ts';
import {deviceOf, plugAt, portKey, portOf} from './lookup.ts';
import {bridgedPorts, isOutsideTree, treeAt} from './masters.ts';
import {bondAt, switchGroups} from './mlag.ts';
import type {View} from './view.types.ts';
import {memoize} from '../../../core/memoize.ts';

/** A switch, an MLAG pair, a stack or a server's bridge that speaks the protocol. */
export type SpeakingBridge = {
	/** The device. In an MLAG pair or a stack, it is the member whose settings count. */
	readonly device: DeviceId;
	/** The name of the bridge in the server; empty for a switch. */
	readonly name: string;
	/** It speaks RSTP. */
	readonly rapid: boolean;
	readonly priority: number;
	readonly mac: string;
	/** Each with its physical ports: several for an aggregate that has no bond of its own on one switch. */
	readonly ports: readonly (readonly PortRef[])[];
	/** The cost of the path to the root over each of the bridge's ports. */
	readonly costs: readonly number[];
};

type BridgePort = {
	readonly key: string;
	readonly members: readonly PortRef[];
	readonly rapid: boolean;
	/** The rank of the bridge, where 0 is the best. The port's rank within the bridge follows. */
	readonly bridgeRank: number;
	readonly portRank: number;
	readonly cost: number;
};

/** All ports of bridges that speak STP or RSTP, as `device.port`. */
export const speakingPorts = memoize(
	(network: Network): ReadonlySet<string> =>
		new Set(speakingBridges(network).flatMap(({ports}) => ports.flat().map(portKey))),
);

/** Returns the blocked ports as `device.port`. `view` must block all `speakingPorts`, so that a BPDU ends at the first one that it meets. */
export function treeBlockedPorts(view: View): ReadonlySet<string> {
	const ports = rankedPorts(view);
	const wires = wiresOf(view, ports);
	const beliefs = settle(ports, wires);
	const designatedPorts = new Set(
		ports.filter(port => designated(wires.get(port.key) ?? [], beliefs) === port),
	);
	const blocked = ports.filter(
		port =>
			(beliefs[port.bridgeRank]?.rootPort !== port && !designatedPorts.has(port)) ||
			isDisputed(port, wires.get(port.key) ?? [], designatedPorts),
	);
	return new Set(blocked.flatMap(({members}) => members.map(portKey)));
}

/** RSTP shuts a designated port that hears another designated port on its wire, because that shows that the other does not hear it. */
function isDisputed(
	port: BridgePort,
	wire: readonly BridgePort[],
	designatedPorts: ReadonlySet<BridgePort>,
): boolean {
	return (
		port.rapid &&
		designatedPorts.has(port) &&
		wire.some(other => other !== port && other.rapid && designatedPorts.has(other))
	);
}

/** Returns the bridges that speak STP or RSTP, ordered by priority and then by hardware address. A bridge's rank is its index here. */
export const speakingBridges = memoize(findSpeakingBridges);

function findSpeakingBridges(network: Network): readonly SpeakingBridge[] {
	const bridges = network.devices.flatMap((device): readonly SpeakingBridge[] => {
		if (device.kind === 'switch') {
			return switchBridge(network, device);
		}
		return device.ports.flatMap(({over, name, mac}) =>
			over?.kind === 'bridge'
				? speaking(network, device.id, {
						name,
						mac,
						...over,
						ports: over.ports
							.map(port => ({device: device.id, port}))
							.filter(port => !isOutsideTree(portOf(network, port)))
							.map(port => [port]),
					})
				: [],
		);
	});
	return bridges.sort((a, b) => a.priority - b.priority || (a.mac < b.mac ? -1 : 1));
}

/** A group is one bridge, with the settings of its first member that has a spanning tree. */
function switchBridge(network: Network, device: Switch): readonly SpeakingBridge[] {
	const group = switchGroups(network).find(({members}) => members.includes(device.id));
	const {members = [device.id], peerPorts = [], aggregates = []} = group ?? {};
	const switches = members.map(id => deviceOf(network, id));
	if (
		switches.find(candidate => candidate.kind === 'switch' && candidate.spanningTree !== 'none') !==
		device
	) {
		return [];
	}
	const shared = aggregates.map(({ports}) => ports);
	const taken = new Set([...peerPorts, ...shared.flat()].map(portKey));
	const single = switches
		.flatMap(member => bridgedPorts(member).map(port => ({device: member.id, port})))
		.filter(port => !taken.has(portKey(port)));
	return speaking(network, device.id, {
		name: '',
		mac: device.ports[0]?.mac ?? '',
		priority: device.bridgePriority,
		spanningTree: device.spanningTree,
		ports: [
			...shared,
			...groupBy(single, port => bridgedBondBehind(network, port) ?? portKey(port)).values(),
		],
	});
}

/** Returns the aggregate at the other end of a switch's port, if a loop or a spanning tree can lead through it. Its cables are one port of the tree. */
export function bridgedBondBehind(network: Network, port: PortRef): string | null {
	const far = plugAt(network, port)?.to;
	return far !== undefined &&
		(passesFramesOn(deviceOf(network, far.device)) || treeAt(network, far) !== null)
		? bondAt(network, far)
		: null;
}

type Settings = Pick<SpeakingBridge, 'name' | 'mac' | 'priority' | 'ports'> & {
	readonly spanningTree: 'none' | 'stp' | 'rstp';
};

function speaking(
	network: Network,
	device: DeviceId,
	{name, mac, priority, ports, spanningTree}: Settings,
): readonly SpeakingBridge[] {
	const costs = ports.map(members => Math.min(...members.map(port => pathCost(network, port))));
	const rapid = spanningTree === 'rstp';
	return spanningTree === 'none' ? [] : [{device, name, rapid, priority, mac, ports, costs}];
}

function pathCost(network: Network, ref: PortRef): number {
	const {over} = portOf(network, ref);
	const nic = over?.kind === 'bond' ? (over.ports[0] ?? ref.port) : ref.port;
	const plug = plugAt(network, {device: ref.device, port: nic});
	return portCost(plug?.cable.impairment.aToB.rateBps);
}

function rankedPorts({network}: View): readonly BridgePort[] {
	return speakingBridges(network).flatMap(({rapid, ports, costs}, bridgeRank) =>
		ports.map((members, portRank) => {
			const cost = costs[portRank] ?? 1;
			return {key: `${bridgeRank} ${portRank}`, members, rapid, bridgeRank, portRank, cost};
		}),
	);
}

/** IEEE 802.1D-2004, table 17-3: 20 000 at 1 Gbit/s. A tunnel counts as 100 Mbit/s, which is what Linux reports for a tap. */
function portCost(rateBps: number | null | undefined): number {
	return Math.max(1, Math.round(2e13 / (rateBps ?? 1e8)));
}

/**
 * Returns for each port the ports that it hears on its wire, itself included. Hearing can be one-way: a bridge that no longer hears a
 * better one opens its port, although its own frames may still get through.
 */
function wiresOf(
	view: View,
	ports: readonly BridgePort[],
): ReadonlyMap<string, readonly BridgePort[]> {
	const wires = new Map(ports.map(port => [port.key, [port]]));
	const wireAt = new Map(
		ports.flatMap(({key, members}) =>
			members.map(member => [portKey(member), wires.get(key)] as const),
		),
	);
	for (const sender of ports) {
		for (const start of sender.members) {
			for (const key of floodBy(view, start, {multicast: false, isBpdu: true, member: 0}).keys()) {
				wireAt.get(key)?.push(sender);
			}
		}
	}
	return wires;
}

/** What a bridge takes for the root, how far it is, and which port leads there (`null`: it is the root itself). */
type Belief = {
	readonly root: number;
	readonly cost: number;
	readonly rootPort: BridgePort | null;
};

/** Every bridge begins as its own root, and adopts any better priority vector that it hears, until nothing changes. */
function settle(
	ports: readonly BridgePort[],
	wires: ReadonlyMap<string, readonly BridgePort[]>,
): readonly Belief[] {
	const bridgeCount = Math.max(-1, ...ports.map(({bridgeRank}) => bridgeRank)) + 1;
	let beliefs: readonly Belief[] = Array.from({length: bridgeCount}, (_, root) => ({
		root,
		cost: 0,
		rootPort: null,
	}));
	// A vector travels one bridge a round, so that as many rounds as bridges are enough.
	for (let round = 0; round < bridgeCount; round += 1) {
		const before = beliefs;
		beliefs = before.map((_, rank) => nextBelief(rank, {ports, wires, beliefs: before}));
	}
	return beliefs;
}

function nextBelief(
	rank: number,
	parts: {
		readonly ports: readonly BridgePort[];
		readonly wires: ReadonlyMap<string, readonly BridgePort[]>;
		readonly beliefs: readonly Belief[];
	},
): Belief {
	const {ports, wires, beliefs} = parts;
	let best: {news: readonly number[]; belief: Belief} = {
		news: [rank, 0],
		belief: {root: rank, cost: 0, rootPort: null},
	};
	for (const port of ports.filter(({bridgeRank}) => bridgeRank === rank)) {
		const designatedPort = designated(wires.get(port.key) ?? [], beliefs);
		const heard = designatedPort === null ? undefined : beliefs[designatedPort.bridgeRank];
		if (designatedPort === null || heard === undefined || designatedPort.bridgeRank === rank) {
			continue;
		}
		const cost = heard.cost + port.cost;
		const vector = [
			heard.root,
			cost,
			designatedPort.bridgeRank,
			designatedPort.portRank,
			port.portRank,
		];
		if (isBefore(vector, best.news)) {
			best = {news: vector, belief: {root: heard.root, cost, rootPort: port}};
		}
	}
	return best.belief;
}

/** Returns a wire's designated port, which is that of the bridge nearest to the root. `news` is the best priority vector so far. */
function designated(wire: readonly BridgePort[], beliefs: readonly Belief[]): BridgePort | null {
	let best: {port: BridgePort; news: readonly number[]} | null = null;
	for (const port of wire) {
		const {root = 0, cost = 0} = beliefs[port.bridgeRank] ?? {};
		const vector = [root, cost, port.bridgeRank, port.portRank];
		if (best === null || isBefore(vector, best.news)) {
			best = {port, news: vector};
		}
	}
	return best?.port ?? null;
}

function isBefore(a: readonly number[], b: readonly number[]): boolean {
	const index = a.findIndex((value, at) => value !== (b[at] ?? Infinity));
	return index !== -1 && (a[index] ?? 0) < (b[index] ?? Infinity);
}
