/** The public addresses that have to be ordered from a hoster, so that users reach a guest on any node. */
import {groupBy} from '../../core/group-by.ts';
import type {DeviceId} from '../../core/ids.ts';
import type {Network, Switch} from '../network/network.types.ts';
import type {Guest} from '../network/workload.types.ts';
import {addressTieAt, sharesNodeAddress} from '../network/queries/guest-address.ts';
import {guestUplinks} from '../network/queries/guest-uplinks.ts';
import {movedGuests, possibleHosts} from '../network/queries/moved-guests.ts';
import {accessOf} from '../network/queries/users.ts';
import {togetherSets} from './ha-rules.ts';

/** Whether users come in through this private network. They are taken to, if an HA guest on it has neither `users` nor a gateway. */
export function needsPublicSubnet(network: Network, {id, carriesPublicSubnets}: Switch): boolean {
	const isReachedThere = (guest: Guest): boolean =>
		accessOf(network, guest, guest.server).attachments.some(({at, gateway}) =>
			at.length === 0 && gateway === null && guest.highlyAvailable && guest.machine === null
				? guestUplinks(network, guest, guest.server).some(({provider}) => provider.id === id)
				: at.includes(id),
		);
	return carriesPublicSubnets === true && network.workload.services.some(isReachedThere);
}

type FailoverIp = {readonly provider: DeviceId; readonly guests: readonly [Guest, ...Guest[]]};

/** A failover IP goes to one server. So guests behind NAT share one only if HA is certain to restart them on the same node. */
export function groupByMovedAddress(network: Network): readonly FailoverIp['guests'][] {
	const moved = movedGuests(network).filter(({users}) => (users?.addressMovesMs ?? null) !== null);
	const sharers = groupBy(moved, guest =>
		sharesNodeAddress(network, guest)
			? `${guest.server} ${destinationOf(network, guest)}`
			: guest.name,
	);
	return [...sharers.values()];
}

/** The addresses that a provider routes to one server. */
export function failoverIpsOf(network: Network): readonly FailoverIp[] {
	return groupByMovedAddress(network).flatMap(guests => {
		const [guest] = guests;
		const tie = possibleHosts(guest)
			.map(node => addressTieAt(network, guest, node))
			.find(candidate => candidate?.kind === 'provider');
		return tie === undefined ? [] : {provider: tie.provider, guests};
	});
}

/** The one node that restarts the guest, or else the guests that it stays with. */
function destinationOf(network: Network, guest: Guest): string {
	const {name, server, tiers} = guest;
	const [first = []] = tiers
		.map(tier => tier.filter(node => node !== server && possibleHosts(guest).includes(node)))
		.filter(({length}) => length > 0);
	return first.length === 1
		? `on ${first.join()}`
		: `with ${togetherSets(network).get(name)?.[0]?.name ?? name}`;
}
