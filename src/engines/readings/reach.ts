/** The way from users to a guest at a moment of a run, and the words for those users. */
import {uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../core/ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import {addressTieAt} from '../../model/network/queries/guest-address.ts';
import {deviceOf} from '../../model/network/queries/lookup.ts';
import {guestNamed} from '../../model/network/queries/moved-guests.ts';
import {accessOf, type Visit} from '../../model/network/queries/users.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import {remainingNetwork} from './remaining-network.ts';
import type {RunSituation} from './situation.ts';
import {formatNameList} from './words.ts';

/** A guest, and the server that runs it. */
export type RunningGuest = {readonly guest: Guest; readonly server: DeviceId};

/** Names the users whom a cause cuts off while others get through, as in `users at room2`. It is `null` if that is all of them. */
export function someUsers(
	network: Network,
	name: string,
	cause: {readonly kind: string; readonly extent?: string; readonly places?: readonly DeviceId[]},
): string | null {
	if (cause.extent !== 'some-users') {
		return null;
	}
	const guest = guestNamed(network, name);
	return guest && cause.places ? usersAt(network, cause.places, guest.server) : 'some users';
}

/** Users at another site than the guest's server are named by their site. */
function usersAt(network: Network, missed: readonly DeviceId[], server: DeviceId): string {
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
