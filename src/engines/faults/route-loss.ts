import * as z from 'zod';

import {defineFault, notRealisable} from './_fault.ts';
import {OF_SILENT_OUTAGE} from './_unseen.ts';

export const routeLoss = defineFault({
	kind: 'route-loss',
	title: 'Lost route between',
	description:
		'Two servers cannot reach each other, though all cables work and both reach everyone else, as with a routing fault inside a provider’s network.',
	accepts: ['node'],
	unseen: OF_SILENT_OUTAGE,
	params: z.strictObject({}),
	start({targets}) {
		const [first, second, ...more] = targets.flatMap(({devices}) => devices);
		if (first === undefined || second === undefined || first === second || more.length > 0) {
			throw notRealisable('A route is lost between exactly two different nodes.');
		}
		return [{kind: 'part', servers: [first, second]}];
	},
});
