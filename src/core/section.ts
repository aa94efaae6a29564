/** The schema of a mapping with fixed keys. A key may be left out unless it is `required`, so that a new one breaks no existing file. */
import {mapValues} from 'es-toolkit/object';
import * as z from 'zod';

export type RequiredKey<Schema> = {readonly requiredSchema: Schema};

export type Keys = Readonly<Record<string, z.ZodType | RequiredKey<z.ZodType>>>;

export type Section<Of extends Keys> = z.ZodObject<
	{
		-readonly [Key in keyof Of]: Of[Key] extends RequiredKey<infer Schema extends z.ZodType>
			? Schema
			: z.ZodOptional<Extract<Of[Key], z.ZodType>>;
	},
	z.core.$strict
>;

export const required = <Schema extends z.ZodType>(schema: Schema): RequiredKey<Schema> => ({
	requiredSchema: schema,
});

export function section<Of extends Keys>(description: string, keys: Of): Section<Of> {
	const shape = mapValues(keys as Keys, key =>
		'requiredSchema' in key ? key.requiredSchema : key.optional(),
	);
	return z.strictObject(shape).describe(description) as unknown as Section<Of>;
}
