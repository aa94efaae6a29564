/** The speed of a new cable: that of the servers' ports on its network. A link that is slower than its peers is never the model. */
import {groupBy} from '../../core/group-by.ts';
import {parseRateBps} from '../../core/units.ts';
import {intersects} from '../../core/lists.ts';
import type {CableSpec, DesignSpec} from '../design/design.types.ts';
import {parseAddress, subnetOf} from '../network/subnet.ts';
import {joinsSites} from './routes.ts';
import {deviceOfEnd, isSwitch, nicOf, portsUnder, virtualServers, writtenNodes} from './spec.ts';
import {writtenMachines} from '../design/arrays.ts';

/** The slowest speed at which ports are still sold. It is also what a cable without a `rate` is taken to have. */
export const GIGABIT = '1Gbit';

const bpsOf = (rate: string | undefined): number => parseRateBps(rate ?? '') ?? 0;

const fastestOf = (rates: readonly (string | undefined)[]): string | undefined =>
	rates.toSorted((a, b) => bpsOf(b) - bpsOf(a))[0];

/** Lists the cables that are real, and within a site. The speed of a radio or of a carrier's line tells nothing of a port. */
function listLocalCables(spec: DesignSpec): readonly CableSpec[] {
	const guests = virtualServers(spec);
	return Object.values(spec.cables ?? {}).filter(
		({ends, medium = 'ethernet'}) =>
			medium === 'ethernet' &&
			!joinsSites(spec, ends) &&
			!ends.some(end => guests.has(deviceOfEnd(end))),
	);
}

/** The speed of the fastest server's port at these switches, or `undefined` if the design states none. */
export const serverRateAt = (spec: DesignSpec, switches: readonly string[]): string | undefined =>
	fastestOf(
		listLocalCables(spec)
			.filter(({ends}) => intersects(ends, switches))
			.filter(({ends}) => ends.some(end => !isSwitch(spec, end)))
			.map(({rate}) => rate),
	);

/** The usual speed of a cable at these switches: that of their servers' ports, or of their fastest cable if they only join other switches. */
export const switchRate = (spec: DesignSpec, switches: readonly string[]): string | undefined =>
	serverRateAt(spec, switches) ?? fastestRateAt(spec, switches);

export const fastestRateAt = (spec: DesignSpec, switches: readonly string[]): string | undefined =>
	fastestOf(
		Object.values(spec.cables ?? {})
			.filter(({ends}) => intersects(ends, switches))
			.map(({rate}) => rate),
	);

/** Lists the subnets that a NIC carries, through the bonds, bridges and VLANs above it. */
function subnetsAbove(spec: DesignSpec, end: string): readonly string[] {
	const interfaces = Object.entries(writtenMachines(spec)[deviceOfEnd(end)]?.interfaces ?? {});
	const above = new Set([nicOf(end)]);
	for (const name of above) {
		interfaces
			.filter(([, upper]) => portsUnder(upper).includes(name))
			.forEach(([upper]) => above.add(upper));
	}
	return interfaces.flatMap(([name, {address = ''}]) => {
		const parsed = above.has(name) ? parseAddress(address) : null;
		return parsed === null ? [] : subnetOf(parsed);
	});
}

/**
 * Groups the cables that do the same job, and so are peers: those of a LAG, and those from servers to switches that carry the same subnets.
 * Ports without an address are peers at one switch.
 */
function groupPeers(spec: DesignSpec, cables: readonly CableSpec[]) {
	return groupBy(cables, ({ends, lag}) => {
		const [port, ...otherPorts] = ends.filter(end => !isSwitch(spec, end));
		if (port === undefined || otherPorts.length > 0) {
			return lag ?? String(ends.toSorted());
		}
		return String(subnetsAbove(spec, port).toSorted()) || ends.find(end => end !== port);
	}).values();
}

/**
 * Returns the speed that a cable should have, if it is slower than its peers. A node's cable or a trunk is slow if most peers have one higher speed,
 * unless most nodes have such a cable, as a standby. Any other server may well have a slower port, and is slow only below 1 Gbit/s.
 */
function findPeersRate(spec: DesignSpec, cable: CableSpec, peers: readonly CableSpec[]) {
	const nodes = writtenNodes(spec);
	const serverOf = ({ends}: CableSpec): string | undefined =>
		ends.map(deviceOfEnd).find(device => !isSwitch(spec, device));
	const isOfNodes = (peer: CableSpec): boolean => [undefined, ...nodes].includes(serverOf(peer));
	const rated = peers.filter(peer => peer.rate !== undefined && isOfNodes(peer));
	const byRate = groupBy(rated, ({rate}) => bpsOf(rate));
	const [usual = []] = [...byRate]
		.flatMap(([bps, same]): (readonly CableSpec[])[] => (bps > bpsOf(cable.rate) ? [same] : []))
		.sort((a, b) => b.length - a.length);
	const rate = usual[0]?.rate;
	if (bpsOf(cable.rate) < bpsOf(GIGABIT)) {
		const isWitness = spec.servers[serverOf(cable) ?? '']?.role === 'arbiter';
		return isWitness && bpsOf(rate) > bpsOf(GIGABIT) ? GIGABIT : rate;
	}
	const countOwners = (cables: readonly CableSpec[] = []): number =>
		new Set(cables.map(peer => serverOf(peer) ?? peer)).size;
	const isRare = 2 * countOwners(byRate.get(bpsOf(cable.rate))) <= countOwners(rated);
	return isOfNodes(cable) && isRare && 2 * usual.length > rated.length ? rate : undefined;
}

/** Returns the cables that are slower than their peers, each with the speed of those. */
export function findSlowCables(spec: DesignSpec): ReadonlyMap<Partial<CableSpec>, string> {
	const rated = listLocalCables(spec).filter(({rate}) => rate !== undefined);
	return new Map(
		[...groupPeers(spec, rated)]
			.filter(peers => peers.some(({rate}) => rate !== peers[0].rate))
			.flatMap(peers =>
				peers.flatMap(cable => {
					const rate = findPeersRate(spec, cable, peers);
					return rate === undefined ? [] : [[cable, rate] as const];
				}),
			),
	);
}

/**
 * Runs an edit, and settles the speed of each cable that it adds within a site. A copy of a slow cable gets the speed of its peers. A cable without a
 * speed gets theirs too, or that of its switches, or `newNetworkRate`. A design that states no speed at all stays so.
 */
export function withNewCablesAtSpeed<Outcome>(
	spec: DesignSpec,
	edit: () => Outcome,
	newNetworkRate?: string,
): Outcome {
	const oldNames = new Set(Object.keys(spec.cables ?? {}));
	const outcome = edit();
	const named = Object.entries(spec.cables ?? {});
	// A cable that is only moved or renamed is not new.
	if (named.length <= oldNames.size || named.every(([, {rate}]) => rate === undefined)) {
		return outcome;
	}
	const added = new Set(named.flatMap(([name, cable]) => (oldNames.has(name) ? [] : cable)));
	const settled = [...groupPeers(spec, listLocalCables(spec))].flatMap(peers => {
		const old = peers.filter(peer => !added.has(peer));
		return peers
			.filter(cable => added.has(cable))
			.map(cable => ({cable, rate: chooseRate(spec, cable, old) ?? newNetworkRate}));
	});
	settled.forEach(({cable, rate}) => Object.assign(cable, rate !== undefined && {rate}));
	return outcome;
}

function chooseRate(spec: DesignSpec, cable: CableSpec, peers: readonly CableSpec[]) {
	if (cable.rate !== undefined) {
		// On a new network a copy has no peers, but its model has.
		const isOrphan = peers.length === 0 && bpsOf(cable.rate) < bpsOf(GIGABIT);
		const slow = isOrphan
			? [...findSlowCables(spec)].filter(([{rate}]) => rate === cable.rate)
			: [];
		return (
			findPeersRate(spec, cable, peers) ?? fastestOf(slow.map(([, rate]) => rate)) ?? cable.rate
		);
	}
	// Both ends have to manage it, so the slower switch decides.
	const [ofSwitches] = cable.ends
		.flatMap(end => (isSwitch(spec, end) ? (switchRate(spec, [end]) ?? []) : []))
		.sort((a, b) => bpsOf(a) - bpsOf(b));
	return fastestOf(peers.map(({rate}) => rate)) ?? ofSwitches;
}
