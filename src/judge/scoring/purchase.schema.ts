/** The schemas of a design's hardware list and expected downtime. */
import * as z from 'zod';

export const priceSchema = z.object({amount: z.number(), currency: z.string()});

const hardwareItemSchema = z.object({
	item: z.string().describe('What kind of part it is, such as `Cluster node`.'),
	names: z.array(z.string()).describe('One name for each piece.'),
	title: z.string().describe('The title that all of them have in the design, or empty.'),
	specification: z.string(),
	ports: z.string().describe('The ports in use on each piece, by speed.'),
	price: priceSchema.nullable().describe('Of one piece; null: the design states none.'),
	unpriced: z
		.record(z.string(), z.number())
		.describe('What one piece has gained since it was priced, or lost if negative, by unit.')
		.optional(),
	monthlyEur: z.number().nullable().describe('Of one piece; null: the design states none.'),
});

const minutesSchema = z.object({low: z.number(), typical: z.number(), high: z.number()});

const yearlyDowntimeSchema = z.object({
	minutesPerYear: z
		.number()
		.nonnegative()
		.describe(
			'Of the guest that is away longest, at typical rates. It counts a room only if the design names it.',
		),
	range: z
		.object({
			total: minutesSchema.describe('It counts the room of a one-room cluster, named or not.'),
			withoutRoom: minutesSchema.nullable().describe('null: the cluster spans several sites.'),
		})
		.describe('Minutes a year, over the plausible failure rates and repair times.')
		.optional(),
	unrated: z
		.array(z.string())
		.describe('Failures that take guests away and are not counted, since they have no rate.'),
	hasUnknownCosts: z.boolean().describe('Whether some failures may cost more than was counted.'),
	covers: z
		.array(z.enum(['site', 'uplink']))
		.describe('Which of these the design names, so that their failures count.'),
});

export const purchaseFields = {
	hardware: z.array(hardwareItemSchema).describe('The parts to buy or rent.').optional(),
	memoryLeft: z
		.object({node: z.string(), bytes: z.number()})
		.describe(
			'A forecast of the fullest node after the loss of any node, or of a site or shared risk that is survived. Negative bytes are lacking.',
		)
		.optional(),
	yearlyDowntime: yearlyDowntimeSchema
		.describe('A forecast from the single failures and their rates. `explore` adds pairs.')
		.optional(),
};
