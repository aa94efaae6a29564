import * as z from 'zod';

import {nodesOf} from '../../model/workload/participants.ts';
import {defineFault, notRealisable} from './_fault.ts';
import {partingOfPair} from './_pair.ts';
import {linkLossSchema, networksSchema} from './_params.ts';
import {inFixedOrder} from './_sides.ts';

export const nonTransitivePartition = defineFault({
	kind: 'non-transitive-partition',
	title: 'Lost path between',
	description:
		'Two servers lose contact while both still reach every other node, which makes memberships flap. ' +
		'Where no cables do that, a proof skips it, and a test drops the packets between the two.',
	accepts: ['node'],
	params: z.strictObject({mode: linkLossSchema.default('silent'), networks: networksSchema}),
	start({network, targets, params: {mode, networks}, isOwnTest, isNamed, schemaVersion}) {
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
				: partingOfPair({network, groups, bystanders, networks}, {mode, isOwnTest, isNamed});
		if (effects === undefined) {
			throw notRealisable(
				`No set of cables separates only ${first} from ${second}: others would lose contact too, or relay between them.`,
				'It takes a third node, and a cable or a switch that only these two use.',
			);
		}
		return effects;
	},
});
