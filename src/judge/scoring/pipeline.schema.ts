/** What a pipeline was asked and what it answered, as a result stores it. */
import * as z from 'zod';
import type {DeepReadonly} from '../../core/deep-readonly.types.ts';

const findingSchema = z.object({
	id: z
		.string()
		.describe(
			'A check’s id, an expectation’s name, `finding:ID`, `failure:ID`, `answer:QUESTION`, `harm:RUN`, `protection:KIND`, `seeds:EXPECTATION` or `verdict`.',
		),
	status: z.enum(['fail', 'unknown']),
	reason: z.string(),
});

export const pipelineSchema = z.object({
	rule: z
		.enum(['verdict', 'strict', 'test', 'baseline'])
		.describe('What decides: the verdict, its risks too, the expectations, or what got worse.'),
	exitCode: z.literal([0, 1, 2, 3]),
	blockers: z.array(findingSchema).describe('Why the exit code is not 0.'),
	acceptable: z
		.array(z.string())
		.optional()
		.describe('The ids by which `acceptRegressions` can accept the blockers.'),
	accepted: z
		.array(findingSchema.extend({because: z.string()}))
		.optional()
		.describe('The regressions that the design accepts. They fail nothing.'),
	unusedEntries: z
		.array(z.object({id: z.string(), isInBaseline: z.boolean()}))
		.optional()
		.describe('The entries of `acceptRegressions` that accept nothing.'),
	newKnowledge: z
		.array(findingSchema)
		.optional()
		.describe('Worse than in the baseline only because Ringproof changed. It fails nothing.'),
	removedTests: z
		.array(z.string())
		.optional()
		.describe(
			'The names of the tests that the baseline has and this run lacks. They fail nothing.',
		),
});

export type Pipeline = DeepReadonly<z.infer<typeof pipelineSchema>>;

export type Blocker = Pipeline['blockers'][number];

export const inputsSchema = z.object({
	build: z.string().describe('Identifies the build of Ringproof.'),
	design: z.string().describe('The text of the design.'),
	scenarios: z.record(z.string(), z.string()).describe('SHA-256 of each scenario file, by name.'),
});
