/** The schema of the result document, for reading saved runs and for the published JSON Schema. */
import {assumedSchema} from '../assumptions/assumed.schema.ts';
import {choiceFields} from './choices.ts';
import {impactFields} from './impact.schema.ts';
import * as z from 'zod';
import {checkIdSchema} from '../../model/network/check-ids.ts';
import {findingSchema} from './findings/schema.ts';
import {answersSchema, storageLatencySchema} from './answers/schema.ts';
import {inLabSchema} from './in-lab/schema.ts';
import {nextStepFields} from './next-steps.ts';
import {latencySchema} from './latency.schema.ts';
import {inputsSchema, pipelineSchema, placeSchema, sinceBaselineSchema} from './pipeline.schema.ts';
import {purchaseFields} from './purchase.schema.ts';
import {testFields} from './tests/schema.ts';
import {requestSchema} from '../checks/_request.ts';
import {rowSchema, subjectsSchema} from '../../outcome/row.schema.ts';
import {evidenceSchema} from '../../outcome/outcome.schema.ts';
import type {Requirement} from '../../model/network/network.types.ts';
import {FLAW_KINDS} from '../checks/check.types.ts';
import {entriesToAcceptSchema} from '../checks/_acceptance.schema.ts';

export const RESULT_SCHEMA_VERSION = 7;

const statusSchema = z.enum(['pass', 'fail', 'unknown', 'not-applicable']);

const categorySchema = z.enum([
	'latency',
	'quorum',
	'split-brain',
	'redundancy',
	'reachability',
	'storage',
	'recovery',
	'configuration',
]);

const nodeSummarySchema = z.object({
	node: z.string(),
	running: z.boolean(),
	quorate: z.boolean(),
	members: z.array(z.int()),
});

const checkSchema = z.object({
	id: checkIdSchema.describe('Stays the same in every release; the texts may change.'),
	title: z.string().describe('What its status says of the design.'),
	category: categorySchema,
	gate: z.boolean().describe('A failed gate makes the design not ready, whatever the score is.'),
	source: z.string().describe('Where the rule comes from.'),
	status: statusSchema,
	evidence: evidenceSchema,
	reason: z.string().describe('One sentence with the numbers that decided.'),
	gist: z.string().describe('A long reason in one short sentence.').optional(),
	remedy: z.string().nullable().describe('What to change; null where nothing has to.'),
	request: requestSchema.optional(),
	awaits: z
		.enum(['run', 'simulator', 'trusted-run', 'confirmation', 'repair'])
		.describe(
			'What a check without an answer needs: only a run, the simulator, one that the lab has not skewed, the confirmation of a guess, or another flaw’s repair.',
		)
		.optional(),
	flaw: z
		.enum(FLAW_KINDS)
		.describe('The kind of its flaw, unless that is the check’s usual one.')
		.optional(),
	isNote: z
		.literal(true)
		.describe('Its flaw changes neither the verdict nor the score.')
		.optional(),
	failures: z
		.array(z.string())
		.describe('The ids in `consequences` in which its flaw shows.')
		.optional(),
	toAccept: entriesToAcceptSchema.describe('The entries that `acceptance` offers.').optional(),
	acceptance: z
		.string()
		.describe('The end of the remedy: how to accept the risk instead.')
		.optional(),
	advice: z
		.string()
		.nullable()
		.describe('Beside `acceptance`: what the check advises in general.')
		.optional(),
	question: z
		.object({text: z.string(), rest: z.string()})
		.describe('The entry of `unconfirmed` with which the reason begins, and what follows it.')
		.optional(),
	values: z
		.record(z.string(), z.union([z.number(), z.string(), z.boolean(), z.null()]))
		.describe('The figures behind the reason, names with their unit. The names may change.'),
});

const expectationSchema = z.object({
	moment: z
		.string()
		.describe('When it had to be true: after a step, after all, or after the repair.'),
	claim: z.string(),
	key: z.string().optional().describe('The written expectation in `tests` that it is a part of.'),
	guest: z.string().optional().describe('The guest that it is about.'),
	status: z.enum(['pass', 'fail', 'unknown']),
	found: z.string().describe('What was the case.'),
	measured: z
		.number()
		.nullable()
		.optional()
		.describe('If it fails: its figure, as in `tests`. null: no figure, or never true.'),
	hit: z
		.array(z.string())
		.optional()
		.describe('If a limit on all guests or nodes fails: those that miss it.'),
	measuredByGuest: z
		.record(z.string(), z.number())
		.optional()
		.describe('If several guests miss it: the figure of each one that has one.'),
	place: placeSchema.nullable().describe('Where the scenario’s file says so.'),
});

const scenarioSchema = z.object({
	id: z.string(),
	title: z.string(),
	tags: z.array(z.string()),
	standsFor: z
		.array(z.string())
		.describe('What it shows the same for, and was not broken itself: `--every` breaks all.'),
	evidence: evidenceSchema,
	// `failed` means that the engine could not run the scenario.
	status: z.enum(['completed', 'failed', 'not-applicable']),
	reason: z.string().nullable(),
	durationMs: z.number().nonnegative(),
	untrusted: z
		.string()
		.nullable()
		.describe('Why the lab’s figures in it are unreliable; null: they are not.'),
	faults: z.array(z.string()),
	happened: z
		.string()
		.nullable()
		.describe('In one line: who was left, what stalled and what came back.'),
	expectations: z
		.array(expectationSchema)
		.describe('What the scenario says that it expects, each with its answer.'),
	failedGates: z
		.array(z.string())
		.describe('The mandatory checks that fail because of this run.')
		.optional(),
	settled: z.array(nodeSummarySchema).describe('Quorum of each node when the faults had settled.'),
	unsettled: z
		.literal(true)
		.describe('The cluster kept changing, so `settled` is a chance moment.')
		.optional(),
	recoveryCutShort: z
		.literal(true)
		.describe(
			'The run ended before its tunnels could recover or a reset node had booted, so `healed` proves nothing.',
		)
		.optional(),
	healed: z.array(nodeSummarySchema).describe('Quorum of each node after repair.'),
});

const limitSchema = z.object({
	text: z.string(),
	source: z.string(),
	metric: z.string() as z.ZodType<Requirement['metric']>,
	statistic: z.string() as z.ZodType<Requirement['statistic']>,
	relation: z.enum(['<', '<=', '>', '>=']),
	value: z.number().describe('Milliseconds, a count, or a ratio from 0 to 1.'),
	origin: z.enum(['max-rtt-flag', 'max-rtt-key', 'design-line', 'proxmox', 'other-platform']),
});

const migratedSchema = z
	.object({
		from: z.int().describe('The `schemaVersion` that it was saved with.'),
		lacks: z.array(
			z.enum([
				'outcomes',
				'failures',
				'guest-names',
				'stalls',
				'holders',
				'findings',
				'test-harm',
				'scope',
			]),
		),
		note: z.string().describe('Says in words what it lacks.'),
	})
	.describe('Only in a result that was converted when it was read.');

export const resultSchema = z
	.object({
		schemaVersion: z.literal(RESULT_SCHEMA_VERSION),
		migrated: migratedSchema.optional(),
		design: z.object({
			name: z.string(),
			title: z.string(),
			file: z.string().describe('As given on the command line.'),
			sha256: z.string().regex(/^[0-9a-f]{64}$/),
			assumptions: z.array(z.string()),
			settings: z
				.array(z.string())
				.describe('What `--set` changed. The saved design has it, and the file does not.')
				.optional(),
		}),
		engine: z.object({
			// `static` means a forecast, for which no engine ran.
			kind: z.enum(['static', 'simulator', 'docker']),
			evidence: evidenceSchema,
			versions: z.record(z.string(), z.string()),
			notes: z.array(z.string()).describe('What a reader of the figures must know.'),
			daemons: z
				.array(z.string())
				.describe('The real daemons that a live lab ran, if it ran any scenario.')
				.optional(),
			methodNotes: z
				.array(z.string())
				.describe('Those of `notes` that say how the live lab works, and warn of nothing.')
				.optional(),
			disagreements: z
				.array(z.string())
				.describe('The checks that pass in the live lab and fail in the simulator, or the reverse.')
				.optional(),
			leftOut: z
				.array(z.object({what: z.string(), note: z.string()}))
				.describe(
					'The parts of the design that the live lab did not run, each with its entry of `notes`.',
				)
				.optional(),
		}),
		requirements: z
			.object({
				profile: z.string(),
				purpose: z
					.object({name: z.string(), why: z.string()})
					.nullable()
					.describe('What the cluster is for, and so which failures it has to survive.'),
				lines: z.array(limitSchema),
				acceptRegressions: z.record(z.string(), z.string()).optional(),
			})
			.describe('What was asked of the design.'),
		named: z.literal(true).describe('Named scenarios ran in place of the suite.').optional(),
		seed: z.number(),
		// The caller supplies the time, and comparisons of results ignore it.
		startedAt: z.iso.datetime(),
		durationMs: z.number().nonnegative(),
		command: z.string().describe('The command that repeats this run.'),
		// `inconclusive` means that a mandatory check has no answer. `ready-with-risks` means that nothing blocks but a
		// decision is open.
		verdict: z.enum(['ready', 'ready-with-risks', 'not-ready', 'inconclusive']),
		score: z.number().min(0).max(100),
		pipeline: pipelineSchema
			.optional()
			.describe('With `--strict` or `--baseline`: the exit code and its reasons.'),
		notCompared: z
			.array(z.string())
			.optional()
			.describe('With `--baseline` or `--against`: what could not be compared, and why.'),
		sinceBaseline: sinceBaselineSchema
			.optional()
			.describe('With `--baseline` or `--against`: what changed.'),
		inputs: inputsSchema
			.optional()
			.describe('Lets `--baseline` tell a changed design from an update of Ringproof.'),
		answers: answersSchema,
		storageLatency: storageLatencySchema.optional(),
		inLab: inLabSchema.optional(),
		reasons: z.array(z.string()).describe('What decided the verdict, most important first.'),
		findings: z
			.array(findingSchema)
			.describe('Everything that speaks against the design, the most severe first.'),
		consequences: z.array(rowSchema).describe('Each single failure, and its outcome.'),
		subjects: subjectsSchema.describe('What `consequences` is about.'),
		...nextStepFields,
		...choiceFields,
		...impactFields,
		...purchaseFields,
		...testFields,
		assumed: assumedSchema,
		decidingGuesses: z
			.array(
				z.object({
					text: z.string().describe('What the draft assumes.'),
					option: z.string().describe('The option of `init` with which it is not ready.'),
					assumption: z.string().describe('Its id in `assumed`, if it has one.').optional(),
				}),
			)
			.describe('Only in the run of `init`, which can draft the other answers too.')
			.optional(),
		latency: latencySchema.optional(),
		categories: z.array(
			z.object({
				category: categorySchema,
				weight: z.number().nonnegative(),
				// The score is `null` when no check of the category applied or all are unknown.
				score: z.number().min(0).max(100).nullable(),
				status: statusSchema,
			}),
		),
		checks: z.array(checkSchema),
		scenarios: z.array(scenarioSchema),
	})
	.meta({title: 'Ringproof result', description: 'The one document that a run ends with.'});
