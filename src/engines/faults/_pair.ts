/**
 * Parts two nodes, and no others. The cabling alone does not tell whether a cut does that: a network without corosync keeps no member
 * in contact, and a third node or a VPN may relay between the two.
 */
import type {CableId, DeviceId} from '../../core/ids.ts';
import {unorderedPairs} from '../../core/lists.ts';
import type {Network} from '../../model/network/network.types.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {pathTo} from '../../model/network/queries/path.ts';
import {exchangeMessages} from '../../model/network/queries/reach.ts';
import {NOTHING_REMOVED, type Removal, removal} from '../../model/network/queries/removal.ts';
import type {Effect} from '../interface/effect.types.ts';
import {addressesOf} from '../interface/effective.ts';
import {cuts} from './_effects.ts';
import {acrossGroups, findSeparation, type Separation} from './_separation.ts';
import {firewallRules, type Means, partsOthers} from './_sides.ts';

/** Where no cables part the two, a scenario that was asked for by name gets a firewall rule, and any other gets `undefined`. */
export function partingOfPair(
	wanted: Separation,
	{mode, isOwnTest, isNamed}: Means,
): readonly Effect[] | undefined {
	const isExact = (cables: readonly CableId[]): boolean => partsOnlyPair(wanted, cables);
	const fewest = findSeparation(wanted);
	if (isOwnTest === true) {
		return fewest && isExact(fewest) && !partsOthers(wanted, fewest)
			? cuts(fewest, mode)
			: firewallRules(wanted);
	}
	const cables = fewest === undefined || isExact(fewest) ? fewest : findSeparation(wanted, isExact);
	if (cables === undefined) {
		return isNamed === true ? firewallRules(wanted) : undefined;
	}
	return cuts(cables, mode);
}

function partsOnlyPair(
	{network, groups, bystanders}: Separation,
	cables: readonly CableId[],
): boolean {
	const cut = removal({cables});
	const others = [...acrossGroups([bystanders, groups.flat()]), ...unorderedPairs(bystanders)];
	return (
		acrossGroups(groups).every(pair => !areInContact(network, pair, cut)) &&
		others.every(
			pair => areInContact(network, pair, cut) || !areInContact(network, pair, NOTHING_REMOVED),
		)
	);
}

/** Members are in contact over corosync's links, and other servers over any address. */
function areInContact(
	network: Network,
	pair: readonly [DeviceId, DeviceId],
	cut: Removal,
): boolean {
	const [from, to] = pair;
	return pair.every(server => memberIds(network).includes(server))
		? exchangeMessages(network, pair, cut)
		: addressesOf(network, to).some(address => pathTo(network, {from, address}, cut) !== null);
}
