/** Power feeds, and the supplies with which devices are plugged into them. */
import * as z from 'zod';
import {exercised} from '../../../core/key-marks.ts';
import {choice, purchasePrice, reference, text} from './fields.ts';
import {reliabilitySchema} from './reliability.ts';
import {asDescription} from './key-effects.ts';
import {section} from '../../../core/section.ts';

export const powerFeedSchema = section(
	'A UPS or a circuit. It fails as the shared risk of its name, such as `shared-risk:ups1`, and takes the devices that have no other feed.',
	{
		title: asDescription(text('The feed in words, such as `UPS 1`.')),
		kind: exercised(
			choice(
				['ups', 'mains'],
				'`mains`: a circuit without a UPS. Both fail in the same way. Default: `ups`.',
			),
			{weakerIf: 'never'},
		),
		price: purchasePrice,
		reliability: reliabilitySchema,
	},
);

export const suppliesSchema = z
	.union([reference('A feed.'), z.array(reference('A feed.')).min(1).max(2)], {
		error: 'a name under `power`, or two of them such as `[ups1, ups2]`',
	})
	.describe(
		'The feed of each power supply: `ups1`, or `[ups1, ups2]` for a device that survives the loss of either. Default: no feed takes it down.',
	);
