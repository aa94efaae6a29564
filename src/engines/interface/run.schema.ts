/** The schema of a saved run. A file is validated against it before any figure is read. */
import * as z from 'zod';
import {expectationSchema} from './expectation.schema.ts';
import type {ScenarioRun} from './run.types.ts';
import {testRunSchema} from './test-run.schema.ts';
import {amountSchema, flagSchema, textsSchema} from './parts.schema.ts';

/** A report links to these paths, so they must stay inside the run's folder. */
const logPathSchema = z.string().regex(/^logs\/[\w-]+\/[\w-]+\.log$/);

const keptLogsSchema = z.object({
	files: z.array(logPathSchema),
	excerpt: z.array(z.object({file: logPathSchema, line: z.int().positive(), text: z.string()})),
	lastLines: z.array(z.object({container: z.string(), lines: textsSchema})).optional(),
	failedChecks: textsSchema,
});

/** A run without its events, which are kept in a file of their own. */
export const runHeadSchema = z.object({
	id: z.string().max(300),
	scenario: z.string().max(200),
	title: z.string(),
	tags: textsSchema,
	seeds: z.object({tried: z.array(z.number()), failed: z.array(z.number())}).optional(),
	standsFor: textsSchema.default([]),
	/** `measured` is a run of the real daemons in the lab, which emulates the design's delays. */
	evidence: z.enum(['static', 'simulated', 'measured']),
	status: z.enum(['completed', 'failed', 'not-applicable']),
	reason: z.string().nullable(),
	durationMs: amountSchema,
	expectations: z.array(expectationSchema).max(20_000).default([]),
	test: testRunSchema.optional(),
	skippedAsNotUp: flagSchema,
	endedEarly: flagSchema,
	hasMissedFault: flagSchema,
	logs: keptLogsSchema.optional(),
}) satisfies z.ZodType<Omit<ScenarioRun, 'events'>>;
