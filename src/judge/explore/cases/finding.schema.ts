/** What the simulator found for one case. A search's journal stores it. */
import * as z from 'zod';
import type {DeepReadonly} from '../../../core/deep-readonly.types.ts';
import {rowSchema} from '../../../outcome/row.schema.ts';
import {textsSchema} from '../../../engines/interface/parts.schema.ts';
import {simulatedSchema} from '../../scoring/exploration.schema.ts';

/** What the run cost, judged by the impact table's rule. Only a single failure has a row. */
const row = rowSchema.optional();

export const caseFindingSchema = simulatedSchema
	.omit({elements: true, forecast: true, isWholeAgain: true, services: true, resets: true})
	.extend({
		/** It is `null` if the cluster was never healthy before the failures. */
		outcome: simulatedSchema.shape.outcome.nullable(),
		row,
	});

const guestFindingSchema = simulatedSchema.shape.services.unwrap().element;

export const guestsFindingSchema = z.object({
	/** The findings of the guests, in the design's order. The list is empty if the cluster was never healthy before the failures. */
	services: z.array(guestFindingSchema),
	row,
	/** Servers that their watchdog reset before the repair. */
	resets: textsSchema,
});

export type CaseFinding = DeepReadonly<z.infer<typeof caseFindingSchema>>;
export type GuestFinding = DeepReadonly<z.infer<typeof guestFindingSchema>>;
export type GuestsFinding = DeepReadonly<z.infer<typeof guestsFindingSchema>>;
