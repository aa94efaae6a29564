/** What is left for the owner to decide once the needed steps are done, as a result stores it. */
import * as z from 'zod';
import type {DeepReadonly} from '../../core/deep-readonly.types.ts';
import {priceSchema} from './purchase.schema.ts';

const fixSchema = z.object({
	changes: z.array(z.string()).describe('The ids of its changes, as `advise` names them.'),
	summary: z.string().describe('What it is, without settings.'),
	toBuy: z.array(z.string()),
	isFree: z.boolean(),
	price: z.array(priceSchema).describe('What it adds to the total, for each currency.'),
	monthlyEur: z.number().describe('What it adds to the rent.'),
	lacksPrices: z.boolean().describe('Whether some of its parts have no price.'),
	drawback: z.string().nullable(),
});

const choiceSchema = z.object({
	kind: z
		.enum(['question', 'risk', 'data-risk'])
		.describe('A `question` holds up the purchase. A `data-risk` cannot be accepted.'),
	findings: z.array(z.string()).describe('Their ids in the design after its needed steps.'),
	texts: z.array(z.string()).describe('What each of these findings means, as a clause.'),
	fix: fixSchema.describe('What removes them, if a forecast has shown that.').optional(),
});

export const choiceFields = {
	choices: z
		.array(choiceSchema)
		.describe('The open questions and risks that the needed steps leave.')
		.optional(),
};

export type Choice = DeepReadonly<z.infer<typeof choiceSchema>>;
