/**
 * Decides whether users reach a guest at a moment of a run. It uses measured packets if there are any, and otherwise
 * the remaining paths.
 */
import {uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {
	addressTieAt,
	lastingTieAt,
	describeAddressTie,
} from '../../../model/network/queries/guest-address.ts';
import {hasLinkBeneath} from '../../../model/network/queries/guest-network.ts';
import {deviceOf} from '../../../model/network/queries/lookup.ts';
import {guestNamed} from '../../../model/network/queries/moved-guests.ts';
import {removal} from '../../../model/network/queries/removal.ts';
import {accessOf, type Visit, whyUnreached} from '../../../model/network/queries/users.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {remainingNetwork} from './remaining-network.ts';
import type {RunSituation} from '../situation.ts';
import {formatNameList} from '../words.ts';
import {describeUnreached} from '../../../model/network/queries/unreached-text.ts';
import {listUnpluggedCables} from '../../interface/effect-lists.ts';

/** A guest, and the server that runs it. */
export type RunningGuest = {readonly guest: Guest; readonly server: DeviceId};

/** Explains why users do not reach a guest, or returns `null` if they do. */
export function whyCutOff(
	network: Network,
	running: RunningGuest,
	situation: RunSituation,
): string | null {
	const {guest, server} = running;
	const tie = lastingTieAt(network, guest, server);
	if (tie !== null) {
		return describeAddressTie(guest, tie);
	}
	const gotThrough = measuredReach(running, situation);
	if (gotThrough === true) {
		return null;
	}
	const why = whyUnreached(network, visitOf(network, running, situation));
	if (why === null) {
		return gotThrough === false ? 'their packets get no answer' : null;
	}
	const port = why.extent === 'all-users' ? silentPort(network, running, situation) : undefined;
	return port === undefined
		? describeUnreached(why.reason).text
		: `${port} of ${server} has a link, but no traffic passes`;
}

/** The paths count every cut as a lost link. This returns a guest's port that is cut off although its link is up. */
function silentPort(
	network: Network,
	{guest, server}: RunningGuest,
	situation: RunSituation,
): string | undefined {
	const {broken} = situation;
	const unplugged = removal({
		devices: broken.devices,
		cables: listUnpluggedCables(broken.effects),
	});
	return accessOf(network, guest, server).attachments.find(
		({port}) =>
			!hasLinkBeneath(network, port, remainingNetwork(network, situation)) &&
			hasLinkBeneath(network, port, unplugged),
	)?.port.port;
}

/** Names the users who are cut off while others get through, as in `users at room2`. It is `null` if that is all of them, or none. */
export function someUsers(
	network: Network,
	running: RunningGuest,
	situation: RunSituation,
): string | null {
	const {missed} = whyUnreached(network, visitOf(network, running, situation)) ?? {};
	return missed === undefined ? null : usersAt(network, missed, running.server);
}

/** Users at another site than the guest's server are named by their site. */
export function usersAt(network: Network, missed: readonly DeviceId[], server: DeviceId): string {
	const siteOf = (id: DeviceId) => deviceOf(network, id).site;
	const places = missed.map(id => (siteOf(id) === siteOf(server) ? id : (siteOf(id) ?? id)));
	return `users at ${formatNameList(uniq(places))}`;
}

/** Sums up `someUsers` for several guests. */
export function whoseUsers(perGuest: readonly (string | null)[]): string | null {
	const [first = null, ...others] = new Set(perGuest);
	return perGuest.includes(null) ? null : others.length === 0 ? first : 'some users';
}

export function visitOf(network: Network, running: RunningGuest, situation: RunSituation): Visit {
	const {workload} = situation;
	const gateway = running.guest.users?.gateway;
	const holders =
		gateway?.kind === 'address' ? workload.holders.get(`address:${gateway.address}`) : undefined;
	return {...running, removal: remainingNetwork(network, situation), ...(holders && {holders})};
}

/** Returns how long a routed network takes to send a guest's address to the server that it moved to. */
export function addressMoveMs(network: Network, {guest, server}: RunningGuest): number {
	return addressTieAt(network, guest, server) === null ? 0 : (guest.users?.addressMovesMs ?? 0);
}

/** Returns a remark if the location of these guests' users is assumed, and otherwise an empty string. */
export function assumedWords(network: Network, guests: readonly string[]): string {
	const isAssumed = guests
		.flatMap(name => guestNamed(network, name) ?? [])
		.some(guest => accessOf(network, guest, guest.server).basis === 'assumed');
	return isAssumed ? ' (the design names no `users`, so their place is assumed)' : '';
}

/** Whether the lab's packets got through to the guest on this server, or `undefined` if none were sent. */
export const measuredReach = (
	{guest, server}: RunningGuest,
	{workload}: RunSituation,
): boolean | undefined => workload.reached.get(guest.name)?.get(server);
