/** The three answers in a stored result. */
import * as z from 'zod';
import type {DeepReadonly} from '../../../core/deep-readonly.types.ts';
import {rangeFields} from '../latency.schema.ts';
import {type Traffic, TRAFFIC} from '../../../outcome/words/form-values.ts';

/** The states of an answer, the best first. */
const ANSWER_STATES = ['yes', 'partly', 'unknown', 'no'] as const;

const answer = {
	state: z
		.enum(ANSWER_STATES)
		.describe('`partly`: it holds with exceptions, none of which blocks the design.'),
	mark: z
		.enum(['pass', 'accepted', 'risk', 'unknown', 'fail'])
		.describe(
			'What the answer does to the verdict. `pass`: it holds in every required failure. `accepted`: its exceptions are accepted or allowed. ' +
				'`risk`: one is to decide. `fail`: one blocks.',
		),
	text: z.string().describe('The answer as a sentence that stands alone.'),
	deniedBy: z
		.string()
		.describe('The id of the failed check that the text gives as its reason.')
		.optional(),
	findings: z
		.array(z.string())
		.describe('The ids of the findings that keep it from a plain yes, the most severe first.'),
};

const rangeSchema = z.object({
	...rangeFields,
	usualMs: z
		.number()
		.describe('The usual round trip, where `typicalMs` has the p99 of a ping or of jitter.')
		.optional(),
});

const loadedSchema = rangeSchema
	.extend({
		cause: z.string().nullable().describe('null: no traffic delays corosync.'),
		excuse: z
			.enum(['undeclared', 'bursts', 'no-ha'])
			.describe(
				'Why this load counts against no limit: the design does not declare it, it comes in bursts, or no node is reset without HA.',
			)
			.optional(),
	})
	.nullable()
	.describe(
		'Under the worst load, from the smallest to the largest plausible buffers. null: there is no traffic, or no figure.',
	);

const namedLoadSchema = loadedSchema.unwrap().extend({
	traffic: z.enum(Object.keys(TRAFFIC) as Traffic[]),
	isAfterFailure: z.boolean(),
	peaksAfterFailure: z
		.literal(true)
		.describe('This traffic always delays corosync, but as much as this only after a failure.')
		.optional(),
});

const linkSchema = z.object({
	link: z.int(),
	over: z.string(),
	use: z
		.enum(['active', 'spare', 'dead'])
		.describe('`dead`: it misses at least one pair of nodes.'),
	isFallback: z.boolean().describe('Whether one failure can bring corosync onto this spare link.'),
	idle: rangeSchema.nullable().describe('null: it connects no two nodes, or there is no figure.'),
	loaded: loadedSchema,
});

const exceptions = z
	.array(z.string())
	.describe('The failures in which it does not hold, as ids in `consequences`.');

const latencySchema = z.object({
	...answer,
	about: z
		.string()
		.nullable()
		.describe('The id of the finding that the text tells, if any.')
		.optional(),
	belowTarget: z
		.enum(['yes', 'probably', 'unknown', 'no'])
		.describe(
			'Whether round trips stay below 2 ms, whatever the limit is. `probably`: they do with typical queues and delays, ' +
				'but not over their whole ranges. `unknown`: the idle range lies on both sides.',
		),
	limitMs: z.number().nullable().describe('The strictest limit that the verdict applies.'),
	idle: rangeSchema.nullable().describe('On the active link. null: no two nodes have a path.'),
	afterFailure: rangeSchema
		.extend({failure: z.string().nullable().describe('null: no remaining path is slower.')})
		.nullable()
		.describe('Idle, on the slowest path of the active link that a single failure leaves.'),
	loaded: loadedSchema,
	decidingLoad: namedLoadSchema
		.describe(
			'The load that the mark rests on. `loaded` can be worse, by traffic that the design does not declare.',
		)
		.optional(),
	plannedLoad: namedLoadSchema
		.describe(
			'Where `decidingLoad` is undeclared: the storage’s load on the link, or else the worst declared one.',
		)
		.optional(),
	pinged: z
		.enum(['every-pair', 'slowest-pair', 'similar-pair'])
		.describe('Whose ping covers the whole path of the slowest pair, if any does.')
		.optional(),
	beyondPlatform: z
		.string()
		.describe('Names the platform’s own limit, if the design allows round trips beyond it.')
		.optional(),
	links: z.array(linkSchema),
});

export const answersSchema = z
	.object({
		latency: latencySchema.describe('Is latency below 2 ms?').optional(),
		quorum: z
			.object({
				...answer,
				exceptions,
				splitBrain: z.enum(['ruled-out', 'possible', 'not-tested']),
			})
			.describe('Does quorum hold?')
			.optional(),
		guests: z
			.object({
				...answer,
				exceptions,
				restartWithinS: z
					.number()
					.nullable()
					.describe(
						'The longest restart after a node fails. null: no run bounds it, or none is promised.',
					),
				withoutHa: z.int().describe('How many guests stay down when their node fails.'),
				isAccessUnchecked: z
					.literal(true)
					.describe('The text says that the design has no guest network.')
					.optional(),
			})
			.describe('Do the guests stay available?')
			.optional(),
	})
	.describe('The three answers. Latency and quorum are asked of a corosync cluster only.');

export const storageLatencySchema = z
	.object({
		...answer,
		idle: z
			.object({
				...rangeFields,
				from: z.string(),
				to: z.string(),
				basis: z.enum(['estimated', 'stated', 'pinged']),
				limitMs: z.number(),
				isOwnersLimit: z.boolean(),
			})
			.nullable()
			.describe('The slowest pair’s round trip, with its limit. null: there is no such pair.')
			.optional(),
		isPinged: z.literal(true).describe('A ping was used for one of its paths.').optional(),
		settling: z
			.string()
			.describe('The ping, or the key of the design, that settles an unknown answer.')
			.optional(),
	})
	.describe('Without corosync: is the round trip that the storage’s writes wait for below 2 ms?');

export type StorageLatency = DeepReadonly<z.infer<typeof storageLatencySchema>>;
export type Answers = DeepReadonly<z.infer<typeof answersSchema>>;
export type LatencyAnswer = NonNullable<Answers['latency']>;
export type QuorumAnswer = NonNullable<Answers['quorum']>;
export type GuestsAnswer = NonNullable<Answers['guests']>;
export type StoredAnswer = Pick<LatencyAnswer, keyof typeof answer>;
export type DecidingLoad = NonNullable<LatencyAnswer['decidingLoad']>;
export type Range = NonNullable<LatencyAnswer['idle']>;
export type LinkFigures = LatencyAnswer['links'][number];
