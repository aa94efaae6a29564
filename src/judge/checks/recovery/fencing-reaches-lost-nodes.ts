import type {Check, CheckOutcome} from '../check.types.ts';
import {failed, notApplicable, passed, withOutcomeTitle} from '../_outcome.ts';
import {judgeFenceTimeout} from './_fence-timeout.ts';
import {listed} from '../../../core/text.ts';
import {clusterHasFormed} from '../_premises.ts';
import {failsFor} from '../_costs.ts';
import {findFencingGaps} from '../../impact/fencing-gaps.ts';

const TEXT = {
	reached: 'Every node that one of these failures takes from the cluster can be fenced.',
	unlessCutOff: 'A lost node can be fenced, unless the way to its fence device is down too',
};

export const fencingReachesLostNodes: Check = {
	id: 'fencing-reaches-lost-nodes',
	titles: {
		pass: 'Lost nodes can be fenced after each failure in the table',
		fail: 'After a single failure a lost node cannot be fenced',
	},
	category: 'recovery',
	source:
		'Pacemaker Explained, fencing: a resource is not recovered before its node is known to be off. ' +
		'A BMC survives its server’s crash, but not the failure of its feed, shared risk or site.',
	gate: false,
	premises: [clusterHasFormed],
	figures: {unreached: 'count'},
	costs: network => failsFor(findFencingGaps(network)?.unfenceable ?? []),
	judge({network}) {
		const found = findFencingGaps(network);
		if (found === null) {
			return notApplicable('No fence device has to be reached in this design.');
		}
		const {unfenceable, unpowered, latent} = found;
		const values = {unreached: unfenceable.length, whileDown: latent.length};
		// The timeouts of sbd have a check of their own.
		const fencing = network.cluster?.fencing;
		const timeout =
			fencing?.agent === 'fence_ipmilan' ? judgeFenceTimeout(network, fencing, values) : null;
		if (timeout?.gate === true) {
			return timeout;
		}
		if (unfenceable.length > 0) {
			const reason =
				`The failure that takes a node also keeps the others from fencing it, so that its guests stay down: ${listed(unfenceable)}.` +
				(unpowered.length > 0
					? ' A BMC loses power with its node and cannot confirm the fence.'
					: '');
			return failed(
				{
					reason,
					remedy:
						unpowered.length > 0
							? 'Give each node two power supplies on different feeds, or fence with sbd. If the fence device has its own power, set `independentPower: true`.'
							: 'Connect the fence devices to a switch that does not fail with their nodes, or add a second way to it.',
				},
				values,
			);
		}
		return timeout ?? passWith(latent, values);
	},
};

/** `latent` names the parts that take no node with them, but without which some node cannot be fenced. */
function passWith(latent: readonly string[], values: CheckOutcome['values']): CheckOutcome {
	const reason = `${TEXT.reached} At least one node cannot be fenced while one of these is down, so monitor them: ${listed(latent)}.`;
	return latent.length === 0
		? passed(TEXT.reached, values)
		: withOutcomeTitle(TEXT.unlessCutOff, passed(reason, values));
}
