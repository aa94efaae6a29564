/** Parts groups of servers: by cutting cables, or by firewall rules where no cables give exactly these sides. */
import {difference, intersection, isSubset} from 'es-toolkit/array';
import type {CableId, DeviceId} from '../../core/ids.ts';
import {intersects, unorderedPairs} from '../../core/lists.ts';
import {slowerLacpRate} from '../../model/network/bond-timing.ts';
import type {Network} from '../../model/network/network.types.ts';
import {cableOf, deviceOf, memberIds} from '../../model/network/queries/lookup.ts';
import {pathTo} from '../../model/network/queries/path.ts';
import type {Path} from '../../model/network/queries/path.types.ts';
import {joinsProviders} from '../../model/network/queries/peering.ts';
import {plugsBeneath} from '../../model/network/queries/ports-beneath.ts';
import {canExchangeMessages} from '../../model/network/queries/reach.ts';
import {NOTHING_REMOVED, removal} from '../../model/network/queries/removal.ts';
import {cablesOf} from '../../model/network/queries/storage-paths.ts';
import type {Effect} from '../interface/effect.types.ts';
import {deviceAddressesOf} from '../interface/effective.ts';
import {cuts} from './_effects.ts';
import {acrossGroups, findSeparation, type Separation, unplugs} from './_separation.ts';

export type Means = {
	readonly mode: Extract<Effect, {kind: 'cut'}>['mode'];
	/** A proof tries only what broken cables can do. A user's test gets the sides that it names. */
	readonly isOwnTest: boolean | undefined;
	/** So does a shipped scenario that was asked for by name. */
	readonly isNamed: boolean | undefined;
};

/**
 * Puts sides in an order that does not depend on how they were written. The largest comes second, which is the one that stays
 * plugged in. Nodes count before other servers, and of equal sides the one that the design names first is the larger.
 */
export function inFixedOrder(network: Network, groups: Separation['groups']): Separation['groups'] {
	const ids = network.devices.map(({id}) => id);
	const members = memberIds(network);
	const nodesIn = (group: readonly DeviceId[]): number => intersection(group, members).length;
	const firstOf = (group: readonly DeviceId[]): number => ids.findIndex(id => group.includes(id));
	const [largest = [], next = [], ...others] = groups
		.map(group => intersection(ids, group))
		.sort((a, b) => nodesIn(b) - nodesIn(a) || b.length - a.length || firstOf(a) - firstOf(b));
	return [next, largest, ...others];
}

/** Returns `undefined` if these means cannot part the groups. */
export function parting(
	wanted: Separation,
	{mode, isOwnTest, isNamed}: Means,
): readonly Effect[] | undefined {
	const found = findSeparation(wanted);
	const cables = found === undefined || isRelayed(wanted, found) ? undefined : found;
	if (
		isOwnTest === true &&
		(cables === undefined || partsOthers(wanted, cables) || sharesOutSwitches(wanted, cables))
	) {
		return firewallRules(wanted);
	}
	if (cables !== undefined && (isOwnTest === true || !breaksUpSide(wanted, cables, mode))) {
		return cuts(cables, mode);
	}
	return isNamed === true || areAtDifferentProviders(wanted) ? firewallRules(wanted) : undefined;
}

/** Whether packets still cross between the groups after these cuts, because a third server passes them on in a mesh or a tunnel. */
export function isRelayed(wanted: Separation, cables: readonly CableId[]): boolean {
	const {network, groups} = wanted;
	const cut = removal({cables});
	return acrossGroups(groups).some(([from, to]) =>
		difference(addressesBetween(wanted, [from, to]), deviceAddressesOf(network, from)).some(
			address => pathTo(network, {from, address}, cut) !== null,
		),
	);
}

/** Providers lose each other without any broken cable, so a proof tries that too. */
function areAtDifferentProviders({network, groups}: Separation): boolean {
	const isAcrossProviders = (path: Path | null): boolean =>
		path !== null &&
		joinsProviders(
			network,
			cablesOf(path).map(id => cableOf(network, id)),
		);
	return acrossGroups(groups).every(([from, to]) =>
		difference(deviceAddressesOf(network, to), deviceAddressesOf(network, from)).some(address =>
			isAcrossProviders(pathTo(network, {from, address})),
		),
	);
}

/** Whether the cuts leave more sides than were asked for. The nodes that a single isolated one relayed for do not count. */
function breaksUpSide(
	{network, groups}: Separation,
	cables: readonly CableId[],
	mode: Means['mode'],
): boolean {
	const stuck = mode === 'silent' ? findStuckBonds(network, groups.flat(), cables) : [];
	const cut = removal({cables: [...cables, ...stuck]});
	return (
		groups.every(group => group.length > 1) &&
		groups
			.flatMap(group => unorderedPairs(group))
			.some(
				pair =>
					!canExchangeMessages(network, pair, cut) &&
					canExchangeMessages(network, pair, NOTHING_REMOVED),
			)
	);
}

/** Returns all cables of the servers' bonds that go on sending into a silent one. Only fast LACP leaves it in time for corosync. */
function findStuckBonds(
	network: Network,
	servers: readonly DeviceId[],
	silent: readonly CableId[],
): readonly CableId[] {
	return servers.flatMap(device =>
		deviceOf(network, device)
			.ports.filter(({over}) => over?.kind === 'bond' && slowerLacpRate(over) !== 'fast')
			.map(({name: port}) => plugsBeneath(network, {device, port}).map(({cable}) => cable.id))
			.filter(cables => intersects(cables, silent))
			.flat(),
	);
}

/**
 * Whether unplugging a node also parts two that are to stay together. Nodes that lose each other because the other side relayed
 * for them would do so in any real partition.
 */
export function partsOthers(wanted: Separation, cables: readonly CableId[]): boolean {
	const {network, groups, bystanders, networks} = wanted;
	const cut = removal({cables});
	return groups
		.flatMap(group => unorderedPairs([...group, ...bystanders]))
		.filter(pair => cables.some(cable => unplugs(network, cable, pair)))
		.some(
			pair =>
				networks === 'all' ||
				(canExchangeMessages(network, pair, NOTHING_REMOVED) &&
					!canExchangeMessages(network, pair, cut)),
		);
}

/**
 * Whether the cuts unplug one of a side's several servers from a switch or router at its own site. If all nodes are on two switches, each side
 * could keep one of them, but that would also take its storage and users on the other away.
 */
function sharesOutSwitches({network, groups}: Separation, cables: readonly CableId[]): boolean {
	const withinSites = cables.filter(cable => {
		const {a, b} = cableOf(network, cable);
		return deviceOf(network, a.device).site === deviceOf(network, b.device).site;
	});
	return groups.some(
		group => group.length > 1 && withinSites.some(cable => unplugs(network, cable, group)),
	);
}

export function firewallRules(wanted: Separation): readonly Effect[] {
	return acrossGroups(wanted.groups).map(servers => ({
		kind: 'drop',
		servers,
		addresses: addressesBetween(wanted, servers),
	}));
}

/** The addresses of these servers on the networks that are to be parted. */
function addressesBetween({network, networks}: Separation, servers: readonly DeviceId[]): string[] {
	const ringEnds = (network.cluster?.rings ?? []).flatMap(({addresses}) => addresses);
	return networks === 'corosync' && isSubset(memberIds(network), servers)
		? ringEnds.filter(({device}) => servers.includes(device)).map(({address}) => address)
		: servers.flatMap(server => deviceAddressesOf(network, server));
}
