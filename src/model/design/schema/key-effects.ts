/** Keys of a design whose change needs no work on the cluster. The schema marks them where it defines them. */
import * as z from 'zod';

/**
 * The effect of changing a key. A `description`, such as a title or a purchase price, changes no verdict. A `no-work` key may
 * change the verdict, but leaves the cluster as it is.
 */
export type KeyEffect = 'description' | 'no-work';

const effects = z.registry<{effect: KeyEffect}>();

export function asDescription<Schema extends z.ZodType>(schema: Schema): Schema {
	effects.add(schema, {effect: 'description'});
	return schema;
}

export function withoutWork<Schema extends z.ZodType>(schema: Schema): Schema {
	effects.add(schema, {effect: 'no-work'});
	return schema;
}

/** Returns the effect that is marked on the key at this path, or on a key above it. */
export const effectAt = (schema: z.core.$ZodType, path: readonly string[]): KeyEffect | undefined =>
	declaredAt(schema, path, part => effects.get(part)?.effect);

/** Returns the first mark that `read` finds on the way to the key at this path. */
export function declaredAt<Mark>(
	schema: z.core.$ZodType,
	path: readonly string[],
	read: (schema: z.core.$ZodType) => Mark | undefined,
): Mark | undefined {
	const declared = read(schema);
	if (declared !== undefined) {
		return declared;
	}
	if (schema instanceof z.ZodOptional) {
		return declaredAt(schema.unwrap(), path, read);
	}
	if (schema instanceof z.ZodUnion) {
		return schema.options.map(option => declaredAt(option, path, read)).find(Boolean);
	}
	const [key, ...rest] = path;
	const inner = key === undefined ? undefined : schemaOfKey(schema, key);
	return inner && declaredAt(inner, rest, read);
}

function schemaOfKey(schema: z.core.$ZodType, key: string): z.core.$ZodType | undefined {
	if (schema instanceof z.ZodObject) {
		return new Map<string, z.core.$ZodType>(Object.entries(schema.shape)).get(key);
	}
	if (schema instanceof z.ZodArray) {
		return schema.element;
	}
	return schema instanceof z.ZodRecord ? schema.valueType : undefined;
}
