/** Who reaches whom among the cluster's members, link by link, with what is left of the network. */
import type {DeviceId} from '../../../core/ids.ts';
import {unorderedPairs} from '../../../core/lists.ts';
import type {Ring} from '../cluster.types.ts';
import type {Network} from '../network.types.ts';
import {portKey} from './lookup.ts';
import {areExchanging, type RingEnd} from './messages.ts';
import {hearersOf, pathTo} from './path.ts';
import type {Path} from './path.types.ts';
import {NOTHING_REMOVED, type Removal} from './removal.ts';
import {strangersAmong} from './strangers.ts';

export type {RingEnd} from './messages.ts';

/** The path of one member's packets to another's address on the same ring; `null`: none. */
export function ringPath(
	network: Network,
	ends: {readonly from: RingEnd; readonly to: RingEnd},
	removal: Removal = NOTHING_REMOVED,
): Path | null {
	const {from, to} = ends;
	return pathTo(network, {from: from.device, address: to.address}, removal);
}

/** The paths between all pairs of members on these rings, by default on all. */
export function ringPaths(network: Network, rings = network.cluster?.rings ?? []): readonly Path[] {
	return rings.flatMap(({addresses}) =>
		unorderedPairs(addresses).flatMap(([from, to]) => ringPath(network, {from, to}) ?? []),
	);
}

/** The members whose ring port hears what this member sends to the ring's multicast group; never itself. */
export function multicastHearers(
	network: Network,
	{ring, from}: {readonly ring: Ring; readonly from: DeviceId},
	removal: Removal = NOTHING_REMOVED,
): ReadonlySet<DeviceId> {
	const sender = ring.addresses.find(({device}) => device === from);
	if (sender === undefined || removal.multicastBlockedAt.has(from)) {
		return new Set();
	}
	const heard = hearersOf(network, sender, {removal, multicast: true});
	const hearers = ring.addresses.filter(
		end =>
			end.device !== from && heard.has(portKey(end)) && !removal.multicastBlockedAt.has(end.device),
	);
	return new Set(hearers.map(({device}) => device));
}

/** For every running member the others that it exchanges corosync's messages with. Itself is not among them. */
export type MemberReach = ReadonlyMap<DeviceId, ReadonlySet<DeviceId>>;

/** Two members reach each other if unicast passes both ways on at least one link. The transport `udp` needs multicast both ways too. */
export function memberReach(network: Network, removal: Removal = NOTHING_REMOVED): MemberReach {
	const strangers = strangersAmong(network, removal);
	const members = [...strangers.keys()];
	return new Map(
		[...strangers].map(([memberId, others]) => [
			memberId,
			new Set(members.filter(member => member !== memberId && !others.has(member))),
		]),
	);
}

/** Whether two members reach each other, by the rule of `memberReach`. */
export function canExchangeMessages(
	network: Network,
	pair: readonly [DeviceId, DeviceId],
	removal: Removal,
): boolean {
	const {rings = [], transport = 'knet'} = network.cluster ?? {};
	return rings.some(({addresses}) =>
		areExchanging(
			network,
			pair.map(id => addresses.find(({device}) => device === id)),
			{removal, transport},
		),
	);
}
