/**
 * The schema of an exploration's result, from which all its reports are rendered. Elements are named by their ids, and
 * `matrix` is in the order of `elements`.
 */
import {blockerSchema} from './pipeline.schema.ts';
import {resultSchema} from './result.schema.ts';
import * as z from 'zod';
import type {DeepReadonly} from '../../core/deep-readonly.types.ts';
import {rowSchema} from '../../outcome/row.schema.ts';
import {USERS_BASES} from '../impact/users-summary.ts';
import {consequenceSchema} from '../../outcome/outcome.schema.ts';
import {amountSchema, countSchema, textsSchema} from '../../engines/interface/parts.schema.ts';
import {CLUSTER_OUTCOMES} from '../../outcome/forecast/model/cluster-outcome.ts';

export const EXPLORATION_SCHEMA_VERSION = 2;

const outcomeSchema = z
	.enum(CLUSTER_OUTCOMES)
	.describe(
		'whole: all nodes that still run are quorate together. reduced: some are cut off, the others go on. ' +
			'unsettled: membership never settles. lost: no quorum. split: two parts are quorate.',
	);

const evidenceSchema = z.enum(['static', 'simulated']);

const eventSchema = z
	.enum(['no-quorum', 'split-brain', 'storage-lost', 'storage-split', 'service-down'])
	.describe('What a set of failures brings about.');

const boundsSchema = z.object({lower: z.number(), upper: z.number()});

const elementSchema = z.object({
	id: z.string().describe('Such as `server:a`, `cable:c1/aToB`, `daemon:a/corosync`.'),
	kind: z.string(),
	title: z.string(),
	mtbfMs: z.number().positive().nullable().describe('Mean time to failure; null: nobody gave one.'),
	mttrMs: amountSchema.nullable().describe('Mean time to repair.'),
	reliabilitySource: z.string().nullable(),
});

export const simulatedSchema = z.object({
	elements: textsSchema.describe('In the order in which they failed.'),
	forecast: outcomeSchema.describe('The forecast.'),
	outcome: outcomeSchema.describe('Once settled, with all of them down.'),
	overlapMs: amountSchema.describe(
		'The longest time that two parts without a common node were quorate at once.',
	),
	isOverlapLasting: z
		.boolean()
		.describe(
			'Whether that is a split brain by the rule of the check `split-brain-never`. Absent without an overlap.',
		)
		.optional(),
	outageMs: amountSchema.describe('The longest time without a working, quorate membership.'),
	outageAfterRepairMs: amountSchema,
	isWholeAgain: z.boolean().describe('One quorate membership of all after the repair.'),
	restoredMs: amountSchema.nullable().describe('From the repair to that membership.'),
	storesLost: textsSchema.describe('Stores that no node could use in the end.'),
	storesSplit: textsSchema.describe(
		'Stores whose copies contradicted each other, repair included.',
	),
	services: z
		.array(
			z.object({
				service: z.string(),
				awayMs: amountSchema.describe(
					'The longest time that no server ran it, from the first failure to the repair.',
				),
				isBack: z
					.boolean()
					.describe(
						'It runs in the end, while all failures last; its memory and disk are forecast.',
					),
				twiceMs: amountSchema.describe('The longest time on several servers at once.'),
			}),
		)
		.default([])
		.describe(
			'What the simulated HA manager made of the guests that it moves; empty: not simulated, or there are none.',
		),
	resets: textsSchema.default([]).describe('Servers that their watchdog reset meanwhile.'),
});

const samplingSchema = z
	.object({
		samples: z.int().describe('Groups of similar cases of which only one case was simulated.'),
		singlesForecast: z.int().describe('The other single failures of those groups.'),
		pairsForecast: z.int().describe('The other pairs of those groups.'),
		possiblyBetter: z
			.int()
			.describe('Of those others: the ones whose sample did better than its forecast.'),
	})
	.describe(
		'Cases of a large design that depend on time and keep their forecast, because a similar one was no worse in the simulator. Absent: there are none.',
	);

const cutSetSchema = z.object({
	event: eventSchema,
	subject: z.string().nullable().describe('The storage or guest; null: the cluster.'),
	elements: textsSchema.describe('Failing together they bring it about; no part of them does.'),
	evidence: evidenceSchema,
});

const weakPointSchema = z.object({
	element: z.string(),
	kind: z.string(),
	title: z.string(),
	events: z.array(z.object({event: eventSchema, subject: z.string().nullable()})),
	status: rowSchema.shape.status.optional(),
	reason: rowSchema.shape.reason.optional(),
	holdsEverything: z.boolean().describe('It takes down every node: no cluster survives it.'),
	minutesPerYear: amountSchema
		.nullable()
		.describe(
			'Expected minutes a year without quorum because of it alone; null: it has no failure rate, or quorum is kept.',
		),
	outageMinutesPerYear: amountSchema
		.nullable()
		.describe(
			'Expected minutes a year until it is repaired, where quorum, storage or guests are lost that long; null: it has no failure rate, or nothing is.',
		),
});

const availabilitySchema = z.object({
	minutesPerYear: boundsSchema,
	availability: boundsSchema,
	standstillMinutesPerYear: z
		.number()
		.describe('Of these: while so much is broken that there is no quorum.'),
	transitionMinutesPerYear: z
		.number()
		.describe('Of these: while the cluster answers to a failure or a repair that it survives.'),
	lossesPerYear: amountSchema,
	meanTimeToLossYears: amountSchema.nullable(),
	unratedElements: textsSchema.describe('They fail without a rate, and are left out.'),
	/** Only in older files. */
	method: z.string().optional(),
	assumptions: textsSchema,
	longRun: z
		.object({
			years: z.number(),
			minutesPerYear: z.number(),
			standardErrorMinutes: z.number(),
			seed: z.number(),
		})
		.describe('The standstill again, from a simulation of many years.'),
});

const guestDowntimeSchema = z.object({
	guests: z.int().positive().describe('How many the design has.'),
	worstGuests: textsSchema.describe('Those with the longest expected downtime.'),
	minutesPerYear: boundsSchema.describe(
		'Of the worst guest: outages, failovers, stalls and a lost way to its users. The upper bound counts any two failures at once as an outage.',
	),
	meanMinutesPerYear: z.number().describe('The lower bound, averaged over all guests.'),
	causes: z
		.array(z.object({failure: z.string(), minutesPerYear: z.number()}))
		.describe('The single failures that cost the worst guest most.'),
	unrated: z
		.array(z.object({failure: z.string(), guestsDown: z.int(), guestsInterrupted: z.int()}))
		.describe('Parts that take guests away and have no failure rate. No figure includes them.'),
	users: z.enum(USERS_BASES).describe('How much the design says of the way to the guests’ users.'),
});

const workloadSchema = z.object({
	event: eventSchema,
	subject: z.string(),
	minutesPerYear: boundsSchema
		.nullable()
		.describe('While a set of failures that brings it about lasts; null: no rates.'),
	answeringMinutesPerYear: amountSchema
		.nullable()
		.default(null)
		.describe(
			'Of a guest: while it is started elsewhere after a single failure; null: not simulated, or no rates.',
		),
	evidence: evidenceSchema
		.default('static')
		.describe('What single failures rest on; each set of failures says it for itself.'),
});

const scheduleEventSchema = z.object({
	atMs: amountSchema,
	forMs: z.number().positive().nullable().describe('null: until all faults end.'),
	fault: z.string(),
	target: z.string(),
	params: z.record(z.string(), z.union([z.string(), z.number(), z.boolean()])),
});

const violationSchema = z.object({
	property: z.enum([
		'split-brain-never',
		'storage-split-never',
		'comes-to-rest',
		'comes-together-again',
		'quorum-overlap-never',
	]),
	title: z.string(),
	schedule: countSchema.describe('Which of the random schedules it was shrunk from.'),
	eventsBefore: z.int().positive(),
	events: z.array(scheduleEventSchema).describe('The shortest schedule that still fails.'),
	figureMs: amountSchema.describe('How long it lasted.'),
	sameOnOtherSeeds: z.object({failed: z.int(), tried: z.int()}),
	withLongerFaults: z
		.boolean()
		.nullable()
		.describe('Also when what ends by itself lasts a second longer; null: nothing does.'),
	file: z.string().nullable().describe('The scenario that `ringproof prove` replays.'),
	replay: z.string().describe('The command.'),
	live: z
		.object({
			agrees: z.boolean().describe('In one run at least.'),
			reason: z.string(),
			runs: z.object({agreed: z.int(), tried: z.int()}),
		})
		.nullable()
		.describe('What the real daemons did; null: nobody asked them.'),
});

const randomSchema = z.object({
	schedules: countSchema,
	violating: z.record(z.string(), z.int()).describe('Schedules that violated a property.'),
	violations: z.array(violationSchema),
	/** Only in older files. */
	schedulesPerMinute: amountSchema.nullish(),
});

export const explorationSchema = z
	.object({
		schemaVersion: z.literal(EXPLORATION_SCHEMA_VERSION),
		design: z.object({
			name: z.string(),
			title: z.string(),
			file: z.string(),
			sha256: z.string().regex(/^[0-9a-f]{64}$/),
			assumptions: textsSchema,
		}),
		seed: z.number(),
		depth: z.int().min(1).max(3),
		simulate: z.enum(['none', 'timed', 'all']),
		startedAt: z.iso.datetime(),
		durationMs: amountSchema,
		command: z.string(),
		versions: z.record(z.string(), z.string()),
		elements: z.array(elementSchema),
		baseline: z.object({
			forecast: outcomeSchema,
			outcome: outcomeSchema,
			evidence: evidenceSchema,
			reason: z.string(),
		}),
		tally: z
			.array(
				z.object({
					failures: z.int(),
					outcomes: z.record(z.string(), z.int()),
					briefOverlaps: z
						.int()
						.describe(
							'Of those that are not `split`: two parts were quorate at once, too briefly to do harm.',
						)
						.optional(),
				}),
			)
			.describe('How many sets of so many failures had each outcome.'),
		matrix: textsSchema.describe(
			'One row an element, one letter for it and each element of the row: . ' +
				'whole, r reduced, u unsettled, L lost, S split. On the diagonal the element alone. Empty at depth 1.',
		),
		verdict: resultSchema.shape.verdict
			.describe(
				'That of `prove` in the simulator with this seed; of `check` if nothing was simulated.',
			)
			.optional(),
		reasons: resultSchema.shape.reasons.optional(),
		findings: resultSchema.shape.findings,
		undecided: z
			.array(blockerSchema)
			.describe(
				'The risks and missing answers on latency, quorum and split brain that set the exit code.',
			)
			.optional(),
		consequences: resultSchema.shape.consequences,
		beyond: z
			.array(rowSchema)
			.describe(
				'Failures that `prove` does not try and that cost more than the same requirements allow.',
			),
		overruled: z
			.array(
				z.object({
					element: z.string(),
					forecast: consequenceSchema,
					outcome: consequenceSchema,
				}),
			)
			.describe(
				'Single failures beyond `prove` that cost too much by the forecast or in the simulator, and something else by the other. The simulator’s outcome counts.',
			),
		simulated: z.array(simulatedSchema),
		sampling: samplingSchema.optional(),
		cutSets: z.array(cutSetSchema),
		weakPoints: z.array(weakPointSchema),
		availability: availabilitySchema.nullable().describe('Of quorum; null: nobody counts votes.'),
		guestDowntime: guestDowntimeSchema
			.describe(
				'Expected downtime of guests as their users see it. Absent without guests, or where something is out of order before anything fails.',
			)
			.optional(),
		workload: z
			.array(workloadSchema)
			.describe(
				'Each store and guest: what was looked for, and the minutes that are expected of it.',
			),
		random: randomSchema.nullable(),
		notes: textsSchema,
	})
	.meta({
		title: 'Ringproof exploration',
		description: 'What every failure does to a design, and what the worst schedules found were.',
	});

export type Exploration = DeepReadonly<z.infer<typeof explorationSchema>>;

export const isSplitEvent = ({event}: Pick<Exploration['cutSets'][number], 'event'>): boolean =>
	event === 'split-brain' || event === 'storage-split';
