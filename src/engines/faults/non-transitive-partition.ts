import {difference, isSubset} from 'es-toolkit/array';
import * as z from 'zod';

import type {CableId, DeviceId} from '../../core/ids.ts';
import {unorderedPairs} from '../../core/lists.ts';
import type {Network} from '../../model/network/network.types.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {pathTo} from '../../model/network/queries/path.ts';
import {canExchangeMessages} from '../../model/network/queries/reach.ts';
import {NOTHING_REMOVED, removal, type Removal} from '../../model/network/queries/removal.ts';
import {nodesOf} from '../../model/workload/participants.ts';
import type {Effect} from '../interface/effect.types.ts';
import {deviceAddressesOf} from '../interface/effective.ts';
import {devicesOfTargets, cuts, twoNodesOf} from './_effects.ts';
import {defineFault, notRealisable} from './_fault.ts';
import {linkLossSchema, networksSchema} from './_params.ts';
import {acrossGroups, findSeparation, type Separation} from './_separation.ts';
import {firewallRules, inFixedOrder, isRelayed, type Means, partsOthers} from './_sides.ts';
import {OF_SILENT_OUTAGE} from './_unseen.ts';

/**
 * Returns the effects that part two nodes, and no others. The cabling alone does not tell whether a cut does that: a network without
 * corosync keeps no member in contact, and a third node or a VPN may relay between the two. Where no cables part the two, a test or a
 * scenario that was asked for by name gets a firewall rule, and any other gets `undefined`.
 */
function partingOfPair(
	wanted: Separation,
	{mode, isOwnTest, isNamed}: Means,
): readonly Effect[] | undefined {
	const isExact = (cables: readonly CableId[]): boolean =>
		partsOnlyPair(wanted, cables) && !isRelayed(wanted, cables);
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
	return isSubset(memberIds(network), pair)
		? canExchangeMessages(network, pair, cut)
		: deviceAddressesOf(network, to).some(
				address => pathTo(network, {from, address}, cut) !== null,
			);
}

export const nonTransitivePartition = defineFault({
	kind: 'non-transitive-partition',
	title: 'Lost path between',
	description:
		'Two servers lose contact while both still reach every other node, which makes memberships flap. ' +
		'Where no cables do that, a proof skips it, and a test drops the packets between the two.',
	accepts: ['node'],
	unseen: OF_SILENT_OUTAGE,
	params: z.strictObject({mode: linkLossSchema.default('silent'), networks: networksSchema}),
	start({network, targets, params: {mode, networks}, isOwnTest, isNamed, isLiteral}) {
		const [first, second] = twoNodesOf(
			targets,
			'A non-transitive partition is between exactly two different nodes.',
		);
		const bystanders = difference(nodesOf(network), [first, second]);
		const written = [[first], [second]];
		const groups = isLiteral === true ? written : inFixedOrder(network, written);
		const effects =
			bystanders.length === 0
				? undefined
				: partingOfPair({network, groups, bystanders, networks}, {mode, isOwnTest, isNamed});
		if (effects === undefined) {
			throw notRealisable(
				`No set of cables separates only ${first} from ${second}: others would lose contact too, or relay between them.`,
				'It takes a third node, and a cable or a switch that only these two use.',
			);
		}
		return effects;
	},
	ensures({network, targets, params: {networks}}) {
		const pair = devicesOfTargets(targets);
		return [
			{kind: 'apart', sides: pair.map(server => [server]), networks},
			{kind: 'in-contact', pairs: acrossGroups([pair, difference(nodesOf(network), pair)])},
		];
	},
});
