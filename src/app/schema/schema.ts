/** Generates the published JSON Schemas from the zod schemas that the tool itself uses, so that the two cannot differ. */
import type * as z from 'zod';
import {COUNTER} from '../../core/ranges.ts';
import {stableJson} from '../../core/stable-json.ts';

export const SCHEMA_NAMES = ['design', 'scenario', 'result', 'exploration'] as const;

export type SchemaName = (typeof SCHEMA_NAMES)[number];

const LOADERS: Readonly<Record<SchemaName, () => Promise<z.ZodType>>> = {
	design: async () => (await import('../../model/design/schema/design.ts')).designSchema,
	scenario: async () => (await import('../../engines/scenario/schema.ts')).completeScenarioSchema,
	result: async () => (await import('../../judge/scoring/result.schema.ts')).resultSchema,
	exploration: async () =>
		(await import('../../judge/scoring/exploration.schema.ts')).explorationSchema,
};

/** Returns the JSON Schema of a document as it is written, before any conversion. The text ends with a line feed. */
export async function jsonSchemaOf(name: SchemaName): Promise<string> {
	// zod is imported late, because it would double what the command line loads at start-up.
	const {toJSONSchema} = await import('./to-json-schema.ts');
	// Draft 7 is what editors' YAML and JSON support knows best.
	const schema = toJSONSchema(await LOADERS[name](), {
		io: 'input',
		unrepresentable: 'any',
		target: 'draft-7',
		...(name === 'design' && {override: allowRanges}),
	});
	return `${stableJson(schema, 2)}\n`;
}

const REPEATED = `\\d\\.\\.\\d|${COUNTER.source}`;

/** Lets the schema accept `node1..16` and `$n`. The loader expands them before it validates, but an editor does not. */
function allowRanges({jsonSchema}: {readonly jsonSchema: z.core.JSONSchema.BaseSchema}): void {
	if (jsonSchema.type === 'integer') {
		Object.assign(jsonSchema, {type: ['integer', 'string'], pattern: REPEATED});
	} else if (jsonSchema.pattern !== undefined && !jsonSchema.pattern.endsWith(REPEATED)) {
		jsonSchema.pattern += `|${REPEATED}`;
	} else if (jsonSchema.minItems !== undefined) {
		jsonSchema.minItems = Math.min(1, jsonSchema.minItems);
	}
}
