/**
 * MLAG pairs and stacks: several switches that act as one. The forecast, the simulator and the live lab all follow these rules.
 *
 *   forwarding      An aggregate that ends on several members is one port. A frame leaves by the first member on its way that has a
 *                   live link in it, so the peer link carries only what the receiving switch cannot deliver itself.
 *   spanning tree   The group is one bridge, and its peer link never blocks.
 *   peer link lost  With a keepalive path the secondary shuts its ports of those aggregates; the losing part of a stack shuts all
 *                   its ports. Without one both stay active under one LACP system id, and each reaches only its own ports.
 */
import {difference, uniq} from 'es-toolkit/array';
import type {CableId, DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {BondPort} from '../layer2.types.ts';
import type {Device, Network, PortRef, Switch, SwitchUnion} from '../network.types.ts';
import {cableOf, deviceOf, lookupOf, masterOf, portKey, switchesOf} from './lookup.ts';

export type SwitchGroup = Omit<SwitchUnion, 'initDelayMs' | 'reloadTimerMs'> & {
	/** The switches, in the design's order; the first is the primary. */
	readonly members: readonly DeviceId[];
	readonly peerCables: readonly CableId[];
	readonly peerPorts: readonly PortRef[];
	/** The aggregates that end on several members. */
	readonly aggregates: readonly Aggregate[];
};

type Aggregate = {
	/** `server.bond`, or the name of a `lag`. */
	readonly name: string;
	/** The members' ports; of a `lag`, their bonds. */
	readonly ports: readonly PortRef[];
	readonly cables: readonly CableId[];
};

/** Whether the other end has to aggregate the cables too. */
export const isAggregated = ({mode, lacpRate}: BondPort): boolean =>
	lacpRate !== null || mode === 'balance-rr' || mode === 'balance-xor';

/** The same for all members of a group: what a bond takes for its partner. */
export function logicalSwitch(device: Device | Pick<Switch, 'id' | 'kind' | 'union'>): string {
	const union = device.kind === 'switch' ? device.union : null;
	return union === null ? device.id : `${union.kind} ${union.name}`;
}

export const switchGroups = memoize((network: Network): readonly SwitchGroup[] => {
	const switches = switchesOf(network);
	return switches.flatMap(first => {
		const members = switches.filter(other => logicalSwitch(other) === logicalSwitch(first));
		return first.union === null || members[0] !== first || members.length < 2
			? []
			: [groupOf(network, first.union, members)];
	});
});

function groupOf(network: Network, union: SwitchUnion, switches: readonly Switch[]): SwitchGroup {
	const members = switches.map(({id}) => id);
	const links = switches.flatMap(device => linksOf(network, device));
	const peers = links.filter(({far}) => members.includes(far));
	const outer = difference(links, peers);
	const aggregates = uniq(outer.flatMap(({aggregate}) => aggregate ?? [])).map(name => {
		const bundled = outer.filter(({aggregate}) => aggregate === name);
		return {name, ports: portsOf(bundled), cables: bundled.map(({cable}) => cable)};
	});
	return {
		kind: union.kind,
		name: union.name,
		keepalive: switches.some(member => member.union?.keepalive === true),
		lacpIdFallback: switches.some(member => member.union?.lacpIdFallback === true),
		members,
		peerCables: uniq(peers.map(({cable}) => cable)),
		peerPorts: portsOf(peers),
		aggregates: aggregates.filter(({ports}) => new Set(ports.map(({device}) => device)).size > 1),
	};
}

type Link = {
	readonly cable: CableId;
	readonly port: PortRef;
	readonly far: DeviceId;
	readonly aggregate: string | null;
};

function linksOf(network: Network, {id: device, ports}: Switch): readonly Link[] {
	const {plugs, masters} = lookupOf(network);
	return ports.flatMap(({name}) => {
		const key = portKey({device, port: name});
		const plug = plugs.get(key);
		if (plug === undefined) {
			return [];
		}
		const master = masters.get(key);
		const aggregate =
			master?.over?.kind === 'bond' ? (master.over.lag ?? null) : bondAt(network, plug.to);
		return [
			{
				cable: plug.cable.id,
				port: {device, port: master?.name ?? name},
				far: plug.to.device,
				aggregate,
			},
		];
	});
}

/** Returns the aggregating bond that a NIC belongs to, as `device.port`. */
export function bondAt(network: Network, nic: PortRef): string | null {
	const master = masterOf(network, nic);
	return master?.over?.kind === 'bond' && isAggregated(master.over)
		? portKey({device: nic.device, port: master.name})
		: null;
}

const portsOf = (links: readonly Link[]): readonly PortRef[] => [
	...new Map(links.map(({port}) => [portKey(port), port])).values(),
];

/** The groups of a network while some of it is out of order. */
export type MlagState = {
	/** The ports of the peer links, as `device.port`. */
	readonly peerPorts: ReadonlySet<string>;
	/** The name of each port's aggregate, by `device.port`. */
	readonly aggregates: ReadonlyMap<string, string>;
	/** The leader of each running member, which is the first member that it still has a peer link to, or itself. */
	readonly leaders: ReadonlyMap<DeviceId, DeviceId>;
	/** Cables whose ports a secondary has shut: both ends lose the carrier. */
	readonly suspended: ReadonlySet<CableId>;
	/** Some group runs in parts that do not know of each other: whether a frame arrives depends on a bond's hash. */
	readonly isDualActive: boolean;
};

export type Breakage = {
	readonly isDown: (device: DeviceId) => boolean;
	/** Whether a cable is cut, in one direction or in both. */
	readonly isCut: (cable: CableId) => boolean;
};

export function mlagState(network: Network, outage: Breakage): MlagState {
	const groups = switchGroups(network).map(group => ({
		group,
		parts: partsOf(network, group, outage),
		detectsSplit: group.keepalive && group.peerCables.length > 0,
	}));
	return {
		...portRoles(network),
		leaders: new Map(
			groups.flatMap(({parts}) =>
				parts.flatMap(part => part.map(id => [id, part[0] ?? id] as const)),
			),
		),
		suspended: new Set(
			groups.flatMap(({group, parts, detectsSplit}) =>
				detectsSplit ? suspendedBy(network, group, parts.slice(1).flat()) : [],
			),
		),
		isDualActive: groups.some(({parts, detectsSplit}) => parts.length > 1 && !detectsSplit),
	};
}

const portRoles = memoize((network: Network) => {
	const groups = switchGroups(network);
	return {
		peerPorts: new Set(groups.flatMap(({peerPorts}) => peerPorts.map(portKey))),
		aggregates: new Map(
			groups
				.flatMap(({aggregates}) => aggregates)
				.flatMap(({name, ports}) => ports.map(port => [portKey(port), name] as const)),
		),
	};
});

/** The part that stays active comes first: the largest, of equal ones the primary's. A switch that hangs sends no keepalives. */
function partsOf(
	network: Network,
	{members, peerCables}: SwitchGroup,
	{isDown, isCut}: Breakage,
): readonly (readonly DeviceId[])[] {
	let parts = members
		.filter(id => !isDown(id) && !cablesAt(network, id).every(isCut))
		.map(id => [id]);
	for (const cable of peerCables.filter(id => !isCut(id))) {
		const {a, b} = cableOf(network, cable);
		const [first, second] = parts.filter(
			part => part.includes(a.device) || part.includes(b.device),
		);
		if (first !== undefined && second !== undefined) {
			first.push(...second);
			parts = parts.filter(part => part !== second);
		}
	}
	return parts.sort((a, b) => b.length - a.length);
}

/** The cables that these members shut when they lose against the rest of their group. */
export function suspendedBy(
	network: Network,
	{kind, peerCables, aggregates}: SwitchGroup,
	losers: readonly DeviceId[],
): readonly CableId[] {
	return losers
		.flatMap(id => cablesAt(network, id))
		.filter(cable =>
			kind === 'stack'
				? !peerCables.includes(cable)
				: aggregates.some(({cables}) => cables.includes(cable)),
		);
}

const cablesAt = (network: Network, device: DeviceId): readonly CableId[] =>
	cablesOfDevice(deviceOf(network, device));

const cablesOfDevice = memoize(({ports}: Device) => ports.flatMap(({cable}) => cable ?? []));
