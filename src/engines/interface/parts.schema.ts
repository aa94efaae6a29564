/** The schemas that effects, probes, events and runs share. */
import * as z from 'zod';
import type {DeepReadonly} from '../../core/deep-readonly.types.ts';
import {cableId, deviceId, NAME_PATTERN} from '../../core/ids.ts';

export const deviceSchema = z.string().regex(NAME_PATTERN).transform(deviceId);
export const cableIdSchema = z.string().regex(NAME_PATTERN).transform(cableId);
export const countSchema = z.int().nonnegative();
export const ratioSchema = z.number().min(0).max(1);
export const membersSchema = z.array(z.int()).max(1024);

export type Inferred<Schema> = DeepReadonly<z.output<Schema>>;

/** A position in a scenario's file. */
export const placeSchema = z.object({
	file: z.string(),
	line: z.int().positive(),
	column: z.int().positive(),
});

export const amountSchema = z.number().nonnegative();

export const nullableMs = amountSchema.nullable();

/** A key that is `true` or left out. */
export const flagSchema = z.literal(true).optional();

export const textsSchema = z.array(z.string());

export const devicesSchema = z.array(deviceSchema);

/** One member of a union whose members `kind` tells apart. */
export const variantSchema = <Kind extends string, Shape extends z.ZodRawShape>(
	kind: Kind,
	shape: Shape,
) => z.object({kind: z.literal(kind), ...shape});
