/** Servers that route for each other: a mesh of cables without a switch. FRR's timers have its own names and defaults. */
import * as z from 'zod';
import {exercised} from '../../../core/key-marks.ts';
import {deviceName, reference, wholeNumber, wholeSeconds} from '../../../core/fields.ts';
import {address} from './fields.ts';

export const routingSchema = z
	.strictObject({
		protocol: exercised(
			z.enum(['static', 'openfabric', 'ospf']).meta({
				description:
					'`openfabric`, `ospf`: FRR finds another way when a cable fails. `static`: a fixed route to each neighbour, and no other way.',
			}),
		),
		over: exercised(
			z
				.array(reference('An interface.'))
				.min(1, {error: 'at least one interface'})
				.max(64, {error: 'at most 64 interfaces'})
				.meta({description: 'The interfaces that lead to the other servers.'}),
		),
		addresses: exercised(
			z.record(deviceName, address('The address of this server.')).meta({
				description:
					'Each server’s address on its loopback interface. What runs `over: lo` reaches the others there.',
			}),
		),
		helloInterval: exercised(
			wholeSeconds(
				'Time between hellos. Default: `3s` with OpenFabric, `10s` with OSPF.',
			).optional(),
		),
		helloMultiplier: exercised(
			wholeNumber(
				'OpenFabric: hellos missed until a silent neighbour counts as lost. Default: 10.',
				{min: 2, max: 100},
			).optional(),
		),
		deadInterval: exercised(
			wholeSeconds(
				'OSPF: silence after which a neighbour counts as lost. Default: four hellos.',
			).optional(),
		),
	})
	.meta({description: 'Routes between servers that are cabled to each other.'});
