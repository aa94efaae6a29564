import {difference, intersection, isSubset} from 'es-toolkit/array';
import * as z from 'zod';

import type {DeviceId} from '../../core/ids.ts';
import {nodesOf} from '../../model/workload/participants.ts';
import {defineFault, type FaultRequest, Mistake, notRealisable} from './_fault.ts';
import {linkLossSchema, networksSchema} from './_params.ts';
import {firewallRules, inFixedOrder, parting} from './_sides.ts';
import {OF_SILENT_OUTAGE} from './_unseen.ts';
import {memberIds, serverIds} from '../../model/network/queries/lookup.ts';

export const partition = defineFault({
	kind: 'partition',
	title: 'Partition around',
	titleOfSides: 'Partition between',
	description:
		'Splits the servers into sides. A node, a site, a range of nodes or a nested list is one side, and a single side is cut off from all other nodes. ' +
		'The order of the sides changes nothing, and the largest stays plugged in. ' +
		'Where no cables separate the sides, a test drops the packets between them. A proof does so only between providers, and else skips it.',
	accepts: ['node', 'group', 'site'],
	unseen: OF_SILENT_OUTAGE,
	params: z.strictObject({
		mode: linkLossSchema.default('silent'),
		networks: networksSchema,
		by: z
			.enum(['cables', 'firewall'])
			.default('cables')
			.describe(
				'firewall: no cable is cut, so each side still reaches all other servers, such as the QDevice.',
			),
	}),
	start(request) {
		const {
			network,
			targets,
			params: {mode, networks, by},
			isOwnTest,
			isNamed,
		} = request;
		if (by === 'firewall' && mode === 'no-carrier') {
			throw new Mistake('A firewall rule takes no link down.', 'Leave out `mode` or `by`.');
		}
		const written = groupsOf(request);
		const named = targets.length === 1 ? targets[0]?.devices : undefined;
		const keepsSecond = named === undefined && request.isLiteral !== true;
		const groups = keepsSecond ? inFixedOrder(network, written) : written;
		const wanted = {network, groups, bystanders: [], named, keepsSecond, networks};
		const effects =
			by === 'firewall' ? firewallRules(wanted) : parting(wanted, {mode, isOwnTest, isNamed});
		if (effects === undefined) {
			throw notRealisable(
				`No set of cables separates ${groups.map(group => group.join(' and ')).join(' from ')} and keeps each group connected.`,
				'Servers on the same single switch cannot be separated: isolate single nodes, or give each group its own switch.',
			);
		}
		return effects;
	},
	ensures: request => [
		{kind: 'apart', sides: groupsOf(request), networks: request.params.networks},
	],
});

const ONE_SIDE =
	'To cut some nodes off from all others, name only those, such as `target: node:NAME`.';

/** Returns the sides of the partition. A single target is separated from the rest of the cluster. */
function groupsOf({
	network,
	targets,
	hasVaryingTarget,
}: FaultRequest<unknown>): readonly (readonly DeviceId[])[] {
	const servers = serverIds(network);
	const groups = targets.map(({devices}) => intersection(devices, servers));
	const named = groups.flat();
	const twice = named.find((device, index) => named.indexOf(device) !== index);
	const hasAllNodes = groups.some(group => isSubset(group, nodesOf(network)));
	if (twice !== undefined) {
		const message = `"${twice}" cannot be on two sides of a partition.`;
		// Of the runs for `each:node`, only some may have the overlap.
		throw hasVaryingTarget === true && !hasAllNodes
			? notRealisable(message)
			: new Mistake(message, ONE_SIDE);
	}
	if (groups.length === 1) {
		const members = network.cluster === null ? servers : memberIds(network);
		groups.push(difference(members, named));
	}
	if (groups.some(group => group.length === 0)) {
		const message = 'A partition needs a server on each side.';
		const isOfAll = targets.length === 1 && targets[0]?.selector === 'members';
		throw isOfAll ? new Mistake(message, ONE_SIDE) : notRealisable(message);
	}
	return groups;
}
