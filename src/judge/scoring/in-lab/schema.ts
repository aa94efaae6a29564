/** What a result says of the questions that a live lab puts to the real daemons. */
import * as z from 'zod';
import type {DeepReadonly} from '../../../core/deep-readonly.types.ts';

const rowSchema = z.object({
	id: z
		.enum(['latency', 'cut', 'multicast', 'partition', 'failure'])
		.describe(
			'`failure`: the run behind the most severe finding. It is there only if no other row has that run.',
		),
	text: z.string().describe('What the real corosync did, with its figure and the simulator’s.'),
	run: z.string().nullable().describe('An id in `scenarios`. null: the lab did not run this.'),
	labMs: z.number().nullable().describe('The figure in `text`. null: it has none.'),
	simulatedMs: z
		.number()
		.nullable()
		.describe(
			'The same figure in the simulator. null: it has none, or something else happened there.',
		),
});

export const inLabSchema = z
	.array(rowSchema)
	.describe('Of the default suite in a live lab: its own results, in this order.');

export type LabRow = DeepReadonly<z.infer<typeof rowSchema>>;
