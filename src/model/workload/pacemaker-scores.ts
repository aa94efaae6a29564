/** The scores with which Pacemaker places guests, both in the live lab and in the runbook. */
import type {DeviceId} from '../../core/ids.ts';
import {reachableHosts} from '../network/queries/moved-guests.ts';
import type {Guest} from '../network/workload.types.ts';

/**
 * The stickiness score. It outweighs the initial placement but not a failback, so a guest stays where it runs unless
 * it fails back.
 */
export const STICKINESS = 1000;
const FAILBACK = 10_000;

/** Returns a guest's score on a node, with a bonus for its home. Returns `null` if its rules or its disk exclude the node. */
export function locationScore(guest: Guest, node: DeviceId): number | null {
	const {server, tiers, failback} = guest;
	const tier = tiers.findIndex(nodes => nodes.includes(node));
	if (tier === -1 || !reachableHosts(guest).includes(node)) {
		return null;
	}
	const priority = tiers.length - 1 - tier;
	// Without failback a tier is worth 2, which outweighs the home's bonus of 1 and stays below the stickiness.
	return priority * (failback ? FAILBACK : 2) + (node === server ? 1 : 0);
}
