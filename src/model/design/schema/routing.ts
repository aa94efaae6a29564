/** Servers that route for each other: a mesh of cables without a switch. FRR's timers have its own names and defaults. */
import * as z from 'zod';
import {exercised} from '../../../core/key-marks.ts';
import {choice, deviceName, reference, wholeNumber, wholeSeconds} from '../../../core/fields.ts';
import {address, listOf} from './fields.ts';
import {required, section} from '../../../core/section.ts';

export const routingSchema = section('Routes between servers that are cabled to each other.', {
	protocol: required(
		exercised(
			choice(
				['static', 'openfabric', 'ospf'],
				'`openfabric`, `ospf`: FRR finds another way when a cable fails. `static`: a fixed route to each neighbour, and no other way.',
			),
			{weakerIf: ['static']},
		),
	),
	over: required(
		exercised(
			listOf(reference('An interface.'), 'interface', 64).describe(
				'The interfaces that lead to the other servers.',
			),
		),
	),
	addresses: required(
		exercised(
			z
				.record(deviceName, address('The address of this server.'))
				.describe(
					'Each server’s address on its loopback interface. What runs `over: lo` reaches the others there.',
				),
		),
	),
	helloInterval: exercised(
		wholeSeconds('Time between hellos. Default: `3s` with OpenFabric, `10s` with OSPF.'),
		{weakerIf: 'higher'},
	),
	helloMultiplier: exercised(
		wholeNumber('OpenFabric: hellos missed until a silent neighbour counts as lost. Default: 10.', {
			min: 2,
			max: 100,
		}),
		{weakerIf: 'higher'},
	),
	deadInterval: exercised(
		wholeSeconds('OSPF: silence after which a neighbour counts as lost. Default: four hellos.'),
		{weakerIf: 'higher'},
	),
});
