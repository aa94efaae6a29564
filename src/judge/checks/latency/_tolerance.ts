/** How far a cluster may miss a limit on idle round trips, and still work. */
import {maxOf} from '../../../core/lists.ts';
import {isDefaultLimit} from '../../../model/network/default-limit.ts';
import type {Network, Requirement} from '../../../model/network/network.types.ts';
import {isOwnersLimit} from '../../../model/network/rtt-gate.ts';
import {isMet, requirementsFor} from '../_requirements.ts';
import {ringBudgets, designedRttMsMax} from './_round-trips.ts';

export type RttMiss = {readonly limit: Requirement; readonly rttMs: number};

/**
 * The latency that a small cluster may tolerate. Up to about 10 ms may work with few nodes, without a guarantee. Above that,
 * more than three nodes are unlikely to work (pve-docs, pvecm, Network Requirements).
 */
export const TOLERATED = {rttMs: 10, members: 3};

/** The manual has said so since it raised its limit to 5 ms, during version 7. The limit of 2 ms had no exception. */
const BEFORE_TOLERANCE = new Set<string | undefined>(['proxmox-ve-5', 'proxmox-ve-6']);

/** Whether this is the limit of current Proxmox VE, and the cluster is small enough that the manual tolerates round trips of up to `TOLERATED.rttMs`. */
export const hasTolerance = ({cluster, requirements}: Network, limit: Requirement): boolean =>
	limit.origin === 'proxmox' &&
	!isDefaultLimit(limit) &&
	requirements.profile === 'pve-current' &&
	!BEFORE_TOLERANCE.has(cluster?.preset) &&
	(cluster?.members.length ?? 0) <= TOLERATED.members;

/** Whether a miss blocks the design. */
export const isBlockingMiss = (network: Network, {limit, rttMs}: RttMiss): boolean =>
	!hasTolerance(network, limit) || Math.round(rttMs) > TOLERATED.rttMs;

/**
 * Whether the nodes may stay in one cluster however far apart they are: their round trips meet the platform's limit, or it tolerates
 * them and the owner has chosen its profile. A limit of the owner's own allows no exception.
 */
export function mayStayStretched(network: Network): boolean {
	const rttMs = maxOf(
		ringBudgets(network).map(({lowMs}) => lowMs),
		designedRttMsMax(network) ?? 0,
	);
	const isTolerated = (limit: Requirement): boolean =>
		network.requirements.statesProfile === true && !isBlockingMiss(network, {limit, rttMs});
	return requirementsFor(network, 'rtt').every(
		limit => !isOwnersLimit(limit) && (isMet(limit, rttMs) || isTolerated(limit)),
	);
}
