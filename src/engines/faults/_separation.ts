/**
 * Finds the cables to cut so that groups of servers are partitioned while each group stays connected.
 *
 * Every switch, router and gateway is assigned to one group, and the cables between different groups are cut. The
 * valid assignment with the lowest `costOf` wins. Needless cuts are then undone. Unless every network is to be parted, nodes count
 * as partitioned when no corosync link joins them, so each keeps its path to a QDevice.
 *
 * A server in no group keeps all its cables, and may see both sides. There is no answer if the groups would have to
 * share a switch, or the internet, on which public providers reach each other without a cable.
 */
import {difference, uniq} from 'es-toolkit/array';
import type {CableId, DeviceId} from '../../core/ids.ts';
import {intersects, unorderedPairs} from '../../core/lists.ts';
import type {Cable, Network} from '../../model/network/network.types.ts';
import {cableOf, deviceOf} from '../../model/network/queries/lookup.ts';
import {mlagState, switchGroups} from '../../model/network/queries/mlag.ts';
import {peersOf} from '../../model/network/queries/peering.ts';
import {canExchangeMessages, memberReach} from '../../model/network/queries/reach.ts';
import {type Removal, removal} from '../../model/network/queries/removal.ts';
import {memoize} from '../../core/memoize.ts';
import {leavesOf} from '../../model/network/queries/leaves.ts';
import {devicesJoinedBy} from '../../model/network/queries/cable-ends.ts';
import {getOrCreate} from '../../core/get-or-create.ts';

/** The most assignments that are tried. That is enough to search a network of 14 switches completely. */
const TRIES_MAX = 20_000;

export type Separation = {
	readonly network: Network;
	/** The disjoint groups. The servers within each must stay connected. */
	readonly groups: readonly (readonly DeviceId[])[];
	/** Servers that must still reach every server of every group. */
	readonly bystanders: readonly DeviceId[];
	/** If only the first group was named, the devices of its target, such as a site's switches. The second group is then the rest. */
	readonly named?: readonly DeviceId[] | undefined;
	/** Whether the second group stays plugged in where it can, although it was named too. */
	readonly keepsSecond?: boolean;
	readonly networks: 'corosync' | 'all';
};

type Side = number;

/** Returns the cables to cut, or `undefined` if no set of cables separates the groups. `accepts` can demand more of a set. */
export function findSeparation(
	wanted: Separation,
	accepts: (cuts: readonly CableId[]) => boolean = () => true,
): readonly CableId[] | undefined {
	const {network, groups} = wanted;
	const sides = new Map<DeviceId, Side>();
	groups.forEach((group, side) => group.forEach(device => sides.set(device, side)));
	const forwarders = outwardFrom(network, [...sides.keys()]);
	let best: readonly CableId[] | undefined;
	let bestCost = Infinity;
	let tries = 0;
	const place = (index: number): void => {
		tries += 1;
		const cuts = cablesBetweenSides(network.cables, sides);
		const cost = costOf(wanted, cuts, sides);
		if (tries > TRIES_MAX || cost >= bestCost) {
			return;
		}
		const forwarder = forwarders[index];
		if (forwarder === undefined) {
			if (holdsTogether(wanted, new Set(cuts)) && accepts(cuts)) {
				best = cuts;
				bestCost = cost;
			}
			return;
		}
		for (const side of sidesByAttachment(network, forwarder, sides)) {
			sides.set(forwarder, side);
			place(index + 1);
			sides.delete(forwarder);
		}
	};
	place(0);
	if (best === undefined) {
		return undefined;
	}
	const cuts = best;
	return getOrCreate(neededCuts(network), JSON.stringify([groups, wanted.networks, cuts]), () =>
		withoutNeedless(wanted, cuts),
	);
}

/** A comparison plans a design's scenarios again for each run that it repeats, and in a large cluster this takes seconds. */
const neededCuts = memoize<Network, Map<string, readonly CableId[]>>(() => new Map());

/**
 * Fewer cuts are better. If one group is cut off from the rest, it counts first that the rest stays plugged in, and last that
 * each switch stays with the rest unless it was named too. The cost never falls when a further device gets its side.
 */
function costOf(
	{network, groups: [, rest = []], named, keepsSecond = false}: Separation,
	cuts: readonly CableId[],
	sides: ReadonlyMap<DeviceId, Side>,
): number {
	if (named === undefined && !keepsSecond) {
		return cuts.length;
	}
	const unplugged = cuts.filter(cable => unplugs(network, cable, rest)).length;
	// Side 0 is the named group. A device is misplaced if it was named and is on another side, or was not and is on that one.
	const misplaced = [...sides].filter(([id, side]) => named?.includes(id) === (side !== 0)).length;
	return unplugged * network.cables.length + cuts.length + misplaced / network.devices.length;
}

/** Whether the cable joins one of these servers to a switch or a router. */
export function unplugs(network: Network, cable: CableId, servers: readonly DeviceId[]): boolean {
	const ends = devicesJoinedBy(network, cable);
	return intersects(ends, servers) && ends.some(id => deviceOf(network, id).kind !== 'server');
}

/** Undoes each cut without which the groups stay partitioned. */
function withoutNeedless(wanted: Separation, cuts: readonly CableId[]): readonly CableId[] {
	const {network, groups} = wanted;
	const before = memberReach(network);
	const across = acrossGroups(groups);
	const joinedDespite = (cables: readonly CableId[]) => {
		const cut = removal({cables});
		const cases = withEachActivePart(network, cut);
		// Nodes that corosync connected count as partitioned once it cannot. Other pairs count only if no frame gets
		// through.
		return (pair: readonly [DeviceId, DeviceId]): boolean =>
			wanted.networks === 'corosync' && before.get(pair[0])?.has(pair[1]) === true
				? cases.some(gone => canExchangeMessages(network, pair, gone))
				: isConnected(network, pair, cut.cables);
	};
	const isParted = !across.some(joinedDespite(cuts));
	return cuts.reduce<readonly CableId[]>((kept, cable) => {
		const fewer = kept.filter(other => other !== cable);
		const isJoined = joinedDespite(fewer);
		const likeliest = across.filter(pair => intersects(pair, devicesJoinedBy(network, cable)));
		const mayJoinOthers = !isParted || !concernsOneLeaf(network, cable, kept);
		return likeliest.some(isJoined) || (mayJoinOthers && across.some(isJoined)) ? kept : fewer;
	}, cuts);
}

/** Whether a cable changes only the connections of the server at its end. It may do more for a switch that has no other cable left. */
function concernsOneLeaf(network: Network, id: CableId, cuts: readonly CableId[]): boolean {
	const leaf = leavesOf(network).byCable.get(id);
	const far = leaf && otherEnd(cableOf(network, id), leaf);
	return (
		far !== undefined &&
		deviceOf(network, far).ports.some(({cable}) => cable !== null && !cuts.includes(cable))
	);
}

/**
 * Where a stack or an MLAG pair has split and all parts stay active, the forecast counts on no path that depends on a bond's hash.
 * A partition must hold with any hash, so this adds the cases in which all frames take one part.
 */
function withEachActivePart(network: Network, cut: Removal): readonly Removal[] {
	const {leaders, isDualActive} = mlagState(network, {
		isDown: () => false,
		isCut: id => cut.cables.has(id),
	});
	return (isDualActive ? switchGroups(network) : []).reduce(
		(cases, {members}) => {
			const parts = uniq(members.flatMap(id => leaders.get(id) ?? []));
			const alone = (parts.length > 1 ? parts : []).flatMap(leader => {
				const unused = members.filter(id => leaders.get(id) !== leader);
				return cases.map(gone => removal({...gone, devices: [...gone.devices, ...unused]}));
			});
			return [...cases, ...alone];
		},
		[cut],
	);
}

/** Whether frames still find a way between two devices through switches, routers and the internet only. */
const isConnected = (
	network: Network,
	[from, to]: readonly [DeviceId, DeviceId],
	cut: ReadonlySet<CableId>,
): boolean => reachedFrom(network, [from], cut).has(to);

/** The devices that frames from these reach through switches, routers and the internet only, the nearest first. */
function reachedFrom(
	network: Network,
	devices: readonly DeviceId[],
	cut?: ReadonlySet<CableId>,
): ReadonlySet<DeviceId> {
	const reached = new Set(devices);
	for (const device of reached) {
		if (!devices.includes(device) && !forwards(network, device)) {
			continue;
		}
		for (const cable of network.cables) {
			const next = cut?.has(cable.id) === true ? undefined : otherEnd(cable, device);
			if (next !== undefined) {
				reached.add(next);
			}
		}
		peersOf(network, device).forEach(peer => reached.add(peer));
	}
	return reached;
}

function holdsTogether(
	{network, groups, bystanders}: Separation,
	cut: ReadonlySet<CableId>,
): boolean {
	const mustReach = groups.flatMap(group => [
		...unorderedPairs(group),
		...bystanders.flatMap(bystander => group.map(server => [bystander, server] as const)),
	]);
	return (
		mustReach.every(pair => isConnected(network, pair, cut)) &&
		acrossGroups(groups).every(pair => !isConnected(network, pair, cut))
	);
}

export function acrossGroups(
	groups: Separation['groups'],
): readonly (readonly [DeviceId, DeviceId])[] {
	return unorderedPairs(groups).flatMap(([left, right]) =>
		left.flatMap(a => right.map(b => [a, b] as const)),
	);
}

function cablesBetweenSides(
	cables: readonly Cable[],
	sides: ReadonlyMap<DeviceId, Side>,
): readonly CableId[] {
	return cables
		.filter(({a, b}) => {
			const sideOfA = sides.get(a.device);
			const sideOfB = sides.get(b.device);
			return sideOfA !== undefined && sideOfB !== undefined && sideOfA !== sideOfB;
		})
		.map(cable => cable.id);
}

/** Returns the switches and routers, nearest to these devices first, so that good assignments are tried early. */
const outwardFrom = (network: Network, devices: readonly DeviceId[]): readonly DeviceId[] =>
	difference([...reachedFrom(network, devices)], devices).filter(id => forwards(network, id));

/** Orders the sides by how many of a forwarder's neighbours are on each, so that the first cuts the fewest cables. */
function sidesByAttachment(
	network: Network,
	forwarder: DeviceId,
	sides: ReadonlyMap<DeviceId, Side>,
): readonly Side[] {
	const neighbours = network.cables
		.map(cable => otherEnd(cable, forwarder))
		.filter(device => device !== undefined);
	const count = (side: Side): number =>
		neighbours.filter(device => sides.get(device) === side).length;
	return uniq([...sides.values()]).sort((a, b) => count(b) - count(a) || a - b);
}

function forwards(network: Network, id: DeviceId): boolean {
	const device = deviceOf(network, id);
	return device.kind !== 'server' || device.forwards;
}

function otherEnd({a, b}: Cable, device: DeviceId): DeviceId | undefined {
	if (a.device === device) {
		return b.device;
	}
	return b.device === device ? a.device : undefined;
}
