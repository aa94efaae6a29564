/** Storage arrays: a chassis with controllers, perhaps mirrored to a second one. */
import * as z from 'zod';
import {exercised} from '../../../core/key-marks.ts';
import {
	deviceName,
	duration,
	interfaceName,
	listOf,
	over,
	purchasePrice,
	addedSincePriced,
	siteName,
	size,
	text,
} from './fields.ts';
import {interfaceSchema} from './interfaces.ts';
import {suppliesSchema} from './power.ts';
import {reliabilitySchema} from './reliability.ts';
import {asDescription} from './key-effects.ts';
import {required, section} from '../../../core/section.ts';

const controllerSchema = section('A controller. Cables name its ports as `controller.port`.', {
	interfaces: required(
		z
			.record(interfaceName, interfaceSchema)
			.describe('Its ports, written like a server’s interfaces. Several may share a subnet.'),
	),
	reliability: reliabilitySchema,
});

const mirrorSchema = section(
	'Synchronous mirroring of all disks and shares. Write it on the preferred array, which continues when the sync link fails.',
	{
		with: required(exercised(deviceName.describe('The other array.'))),
		over: required(
			exercised(
				z
					.union(
						[
							over('The controllers’ ports for the sync link'),
							listOf(over('One sync link'), 'link', 8),
						],
						{error: 'the name of a port, or a list with one for each link'},
					)
					.describe('The controllers’ IP port for the sync link (not Fibre Channel), or several.'),
			),
		),
		witness: exercised(
			deviceName.describe(
				'The server that decides which array continues without the sync link. Default: none, and only this array ever continues alone.',
			),
		),
		witnessOver: exercised(
			over(
				'What the controllers and the witness communicate over, if not the first subnet that they share',
			),
		),
		takeover: exercised(
			duration(
				'How long I/O pauses until one array continues alone; see the vendor’s figure. Default: 30s, which is an assumption.',
			),
		),
	},
);

export const arraySchema = section(
	'A SAN or NAS. Its chassis fails as `shared-risk:array-NAME`, and `reliability` is that of the chassis.',
	{
		title: asDescription(text('The array in words.')),
		site: siteName,
		capacity: exercised(size('Usable space for the guests’ disks.')),
		controllers: required(
			z.record(deviceName, controllerSchema).describe('Its controllers, the preferred one first.'),
		),
		takeover: exercised(
			duration(
				'How long I/O pauses when a controller fails; see the vendor’s figure. Default: 30s, which is an assumption.',
			),
		),
		mirror: mirrorSchema,
		power: exercised(suppliesSchema),
		price: purchasePrice,
		addedSincePriced,
		reliability: reliabilitySchema,
	},
);
