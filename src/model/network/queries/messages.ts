/** How corosync's messages get from one member to another over one ring. */
import type {Cluster, Ring} from '../cluster.types.ts';
import type {Network} from '../network.types.ts';
import {devicesToArrival, stepsToArrival} from './arrival.ts';
import {portKey} from './lookup.ts';
import {hasLostQuerier} from './multicast-groups.ts';
import {hearersOf, pathTo} from './path.ts';
import type {Arrival, Path} from './path.types.ts';
import type {Removal} from './removal.ts';
import {type PathNeed, needsOfPath} from './path-needs.ts';

/** One member of a ring, with its address on it. */
export type RingEnd = Ring['addresses'][number];

type Conditions = {readonly removal: Removal; readonly transport: Cluster['transport']};

export type RingEndPair = {readonly from: RingEnd; readonly to: RingEnd};

/** `path` is that of unicast. `group` says how multicast arrives, and is `null` if the transport sends none. */
export type MessageRoute = {readonly path: Path; readonly group: Arrival | null};

/** Returns how one member's messages reach another, or `null` if they do not. */
export function messageRoute(
	network: Network,
	{from, to}: RingEndPair,
	{removal, transport}: Conditions,
): MessageRoute | null {
	const path = pathTo(network, {from: from.device, address: to.address}, removal);
	if (path === null || transport !== 'udp') {
		return path && {path, group: null};
	}
	const {multicastBlockedAt} = removal;
	const group = hearersOf(network, from, {removal, multicast: true}).get(portKey(to));
	const isMuted = multicastBlockedAt.has(from.device) || multicastBlockedAt.has(to.device);
	return group === undefined || isMuted || hasLostQuerier(network, to, removal)
		? null
		: {path, group};
}

export function needsOfMessages(
	network: Network,
	{path, group}: MessageRoute,
): readonly PathNeed[] {
	const needs = needsOfPath(network, path);
	return group === null
		? needs
		: [
				...needs,
				...needsOfPath(network, {devices: devicesToArrival(group), steps: stepsToArrival(group)}),
			];
}

/** Whether messages pass both ways between two members. A member that is not on the ring has no end. */
export const areExchanging = (
	network: Network,
	[from, to]: readonly (RingEnd | undefined)[],
	conditions: Conditions,
): boolean =>
	from !== undefined &&
	to !== undefined &&
	messageRoute(network, {from, to}, conditions) !== null &&
	messageRoute(network, {from: to, to: from}, conditions) !== null;
