/** Traces a guest's harm back to what was lost first, so that every reader gives it the same cause. */
import {memoize} from '../core/memoize.ts';
import type {Network} from '../model/network/network.types.ts';
import {rankedHolders} from '../model/network/queries/address-holders.ts';
import {guestNamed, movedGuests} from '../model/network/queries/moved-guests.ts';
import type {Guest} from '../model/network/workload.types.ts';
import {guestMachines} from '../model/workload/guest-machines.ts';
import type {Cause} from './cause.types.ts';
import {isLeftWithNode, rootOf} from './causes.ts';
import {about, isLasting, splitBy} from './disruptions.ts';
import {isGatewayAddress} from './forecast/addresses.ts';
import type {Disruption} from './outcome.types.ts';
import {needsRepair} from './severity.ts';

/** These only say that a guest lacks its storage or a node with quorum. Any other cause would keep it down even if both held. */
const FOLLOWING: readonly Cause['kind'][] = [
	'no-disk-path',
	'store-lost',
	'no-quorum',
	'not-started',
	'reset-with-node',
	'stopped-without-quorum',
];

const isFollowing = ({cause}: Disruption): boolean =>
	FOLLOWING.includes(cause.kind) || (cause.kind === 'no-disk' && cause.node === null);

/** A lost store comes before lost quorum, because the guest would stop for it even if quorum held. */
export function withFirstCauses(
	network: Network,
	disruptions: readonly Disruption[],
): readonly Disruption[] {
	const roots = disruptions.filter(
		root => (root.subject === 'store' || root.subject === 'cluster') && needsRepair(root),
	);
	// Copies that diverge fail requests only once they meet again. A guest whose wait ends in errors has reached no copy.
	const rootsFor = ({fromMs}: Disruption, id: string): readonly Disruption[] =>
		disruptions.some(
			other => other.state === 'paused' && other.toMs === fromMs && other.ids.includes(id),
		)
			? roots.filter(({state}) => state !== 'diverged')
			: roots;
	const traced =
		roots.length === 0
			? disruptions
			: disruptions.flatMap(disruption =>
					disruption.subject === 'guest' && isLasting(disruption) && isFollowing(disruption)
						? splitBy(disruption, id =>
								findRoot(rootsFor(disruption, id), disruption, guestNamed(network, id)),
							).map(([part, root]) => (root ? {...part, cause: root.cause} : part))
						: disruption,
				);
	return withStandbys(network, traced);
}

const findRoot = (roots: readonly Disruption[], {cause}: Disruption, guest: Guest | undefined) =>
	about(roots, 'storage').find(({ids}) => ids.some(id => id === guest?.storage)) ??
	(rootOf(cause) === 'storage-path' || cause.kind === 'no-disk'
		? undefined
		: about(roots, 'quorum')[0]);

/** The standby of a router VM serves nobody, so nobody misses it, unless other guests are lost too. */
function withStandbys(network: Network, disruptions: readonly Disruption[]): readonly Disruption[] {
	const standbys = standbysOf(network);
	const lost =
		standbys.size === 0
			? []
			: disruptions.filter(entry => entry.subject === 'guest' && isLasting(entry));
	const isSpare = ({ids, state, cause}: Disruption): boolean =>
		ids.every(id => standbys.has(id)) && (state === 'unreachable' || isLeftWithNode(cause));
	return lost.length > 0 && lost.every(isSpare)
		? disruptions.map(entry => (lost.includes(entry) ? {...entry, isStandby: true} : entry))
		: disruptions;
}

const standbysOf = memoize((network: Network): ReadonlySet<string> => {
	const machines = network.workload.addresses
		.filter(address => isGatewayAddress(network, address))
		.flatMap(address => rankedHolders(address).slice(1))
		.map(({device}) => device);
	return new Set(
		guestMachines(network).flatMap(guest =>
			machines.includes(guest.machine) && !movedGuests(network).includes(guest) ? guest.name : [],
		),
	);
});
