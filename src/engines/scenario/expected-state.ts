/** Tells the driver when to stop waiting for a state. Whether the claim passes is judged afterwards, from the outcome. */
import type {DeviceId} from '../../core/ids.ts';
import type {MomentaryClaim, PlacedClaim} from '../readings/claims.ts';
import type {Network} from '../../model/network/network.types.ts';
import {type RunSituation, canUse, guestHosts, storeUsers} from '../readings/situation.ts';
import {type RunningGuest, measuredReach, visitOf} from '../readings/reach.ts';
import {guestNamed} from '../../model/network/queries/moved-guests.ts';
import {isSubset} from 'es-toolkit/array';
import {lastingTieAt} from '../../model/network/queries/guest-address.ts';
import {quorumInstead} from '../readings/quorum-claim.ts';
import {whyUnreached} from '../../model/network/queries/users.ts';

export function hasArrived(network: Network, claim: MomentaryClaim, now: RunSituation): boolean {
	if (claim.kind === 'quorate') {
		return quorumInstead(claim.nodes, now.beliefs) === null;
	}
	const {kind, name, at} = claim;
	const nodes = PLACES[kind](network, name, now);
	if (at === 'none') {
		return nodes.length === 0;
	}
	if (kind === 'storage') {
		return nodes.length > 0 && isSubset(nodes, at === 'any' ? storeUsers(network, name, now) : at);
	}
	return nodes.length === 1 && (at === 'any' || isSubset(at, nodes));
}

type Places = (network: Network, name: string, now: RunSituation) => readonly DeviceId[];

/** The nodes on which each kind of subject works. */
const PLACES: Readonly<Record<PlacedClaim['kind'], Places>> = {
	service: guestHosts,
	users(network, name, now) {
		const guest = guestNamed(network, name);
		return guestHosts(network, name, now).filter(
			server => guest !== undefined && isReached(network, {guest, server}, now),
		);
	},
	address: (_, name, {workload, idle}) =>
		[...(workload.holders.get(`address:${name}`) ?? [])].filter(node => !idle.has(node)),
	storage: (network, name, now) =>
		storeUsers(network, name, now).filter(node => canUse(name, node, now)),
};

const isReached = (network: Network, running: RunningGuest, now: RunSituation): boolean =>
	lastingTieAt(network, running.guest, running.server) === null &&
	(measuredReach(running, now) ?? whyUnreached(network, visitOf(network, running, now)) === null);
