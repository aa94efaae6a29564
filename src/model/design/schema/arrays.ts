/** Storage arrays: a chassis with controllers, perhaps mirrored to a second one. */
import * as z from 'zod';
import {exercised} from '../../../core/key-marks.ts';
import {
	deviceName,
	duration,
	interfaceName,
	over,
	purchasePrice,
	reference,
	size,
	text,
} from './fields.ts';
import {interfaceSchema} from './interfaces.ts';
import {suppliesSchema} from './power.ts';
import {reliabilitySchema} from './reliability.ts';
import {asDescription} from './key-effects.ts';

const controllerSchema = z
	.strictObject({
		interfaces: z.record(interfaceName, interfaceSchema).meta({
			description: 'Its ports, written like a server’s interfaces. Several may share a subnet.',
		}),
		reliability: reliabilitySchema.optional(),
	})
	.meta({description: 'A controller. Cables name its ports as `controller.port`.'});

const mirrorSchema = z
	.strictObject({
		with: exercised(deviceName.meta({description: 'The other array.'})),
		over: exercised(
			z
				.union(
					[
						over('The controllers’ ports for the sync link'),
						z
							.array(over('One sync link'))
							.min(1, {error: 'at least one link'})
							.max(8, {error: 'at most 8 links'}),
					],
					{error: 'the name of a port, or a list with one for each link'},
				)
				.meta({
					description:
						'The controllers’ IP port for the sync link (not Fibre Channel), or several.',
				}),
		),
		witness: exercised(
			deviceName
				.meta({
					description:
						'The server that decides which array continues without the sync link. Default: none, and only this array ever continues alone.',
				})
				.optional(),
		),
		witnessOver: exercised(
			over(
				'What the controllers and the witness communicate over, if not the first subnet that they share',
			).optional(),
		),
		takeover: exercised(
			duration(
				'How long I/O pauses until one array continues alone; see the vendor’s figure. Default: 30s, which is an assumption.',
			).optional(),
		),
	})
	.meta({
		description:
			'Synchronous mirroring of all disks and shares. Write it on the preferred array, which continues when the sync link fails.',
	});

export const arraySchema = z
	.strictObject({
		title: asDescription(text('The array in words.')).optional(),
		site: exercised(reference('Its site: a name under `sites`.').optional()),
		capacity: exercised(size('Usable space for the guests’ disks.').optional()),
		controllers: z
			.record(deviceName, controllerSchema)
			.meta({description: 'Its controllers, the preferred one first.'}),
		takeover: exercised(
			duration(
				'How long I/O pauses when a controller fails; see the vendor’s figure. Default: 30s, which is an assumption.',
			).optional(),
		),
		mirror: mirrorSchema.optional(),
		power: exercised(suppliesSchema.optional()),
		price: purchasePrice,
		reliability: reliabilitySchema.optional(),
	})
	.meta({
		description:
			'A SAN or NAS. Its chassis fails as `shared-risk:array-NAME`, and `reliability` is that of the chassis.',
	});
