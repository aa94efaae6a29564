import * as z from 'zod';

import {nodesOf} from '../../model/workload/participants.ts';
import {defineFault, notRealisable} from './_fault.ts';
import {linkLossSchema, networksSchema} from './_params.ts';
import {inFixedOrder, parting} from './_sides.ts';

export const nonTransitivePartition = defineFault({
	kind: 'non-transitive-partition',
	title: 'Lost path between',
	description:
		'Two servers lose contact while both still reach every other node, which makes memberships flap.',
	accepts: ['node'],
	params: z.strictObject({mode: linkLossSchema.default('silent'), networks: networksSchema}),
	start({network, targets, params: {mode, networks}, isOwnTest, schemaVersion}) {
		const [first, second, ...more] = targets.flatMap(({devices}) => devices);
		if (first === undefined || second === undefined || first === second || more.length > 0) {
			throw notRealisable('A non-transitive partition is between exactly two different nodes.');
		}
		const bystanders = nodesOf(network).filter(device => device !== first && device !== second);
		const written = [[first], [second]];
		const groups = schemaVersion === 2 ? inFixedOrder(network, written) : written;
		const effects =
			bystanders.length === 0
				? undefined
				: parting({network, groups, bystanders, networks}, {mode, isOwnTest});
		if (effects === undefined) {
			throw notRealisable(
				`No set of cables separates only ${first} from ${second}: they share their path to the other nodes.`,
				'It takes a third node, and a cable or a switch that only these two use.',
			);
		}
		return effects;
	},
});
