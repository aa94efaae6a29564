import * as z from 'zod';
import {checkIdSchema} from '../../model/network/check-ids.ts';
import type {DeepReadonly} from '../../core/deep-readonly.types.ts';
import {requestSchema} from '../checks/_request.ts';

export const assumedSchema = z
	.array(
		z.object({
			id: z
				.string()
				.describe('As in docs/reference/assumptions.md, or `stated` for one of the design’s own.'),
			text: z.string(),
			checks: z
				.array(z.string())
				.describe('Only for one of the design’s own `assumptions`: the checks that rest on it.')
				.optional(),
			matters: z
				.object({
					check: checkIdSchema.describe('The check whose answer changes.'),
					changesAt: z.number().describe('In the unit of the assumption.'),
					isDemanded: z
						.boolean()
						.describe('The owner demanded the limit, which is then unanswered.'),
					isNote: z.literal(true).describe('Nobody is asked for the value.').optional(),
					isAfterFailure: z
						.literal(true)
						.describe('It matters only once something has failed.')
						.optional(),
					text: z.string(),
					request: requestSchema.optional(),
					question: z.string(),
				})
				.describe('Only where an answer changes within the plausible range.')
				.optional(),
		}),
	)
	.describe('The defaults that stand for facts which the design does not state.');

export type Assumed = DeepReadonly<z.infer<typeof assumedSchema>>[number];

/** The value of an assumption at which an answer changes, with the question to ask the owner. */
export type AssumptionThreshold = NonNullable<Assumed['matters']>;
