/** An outcome, as results and explorations store it. */
import {pathSchema} from '../engines/interface/probe.schema.ts';
import * as z from 'zod';
import {CAUSE_KINDS} from './causes.ts';
import type {Outcome} from './outcome.types.ts';
import {BLIND_SPOTS, CONSEQUENCES, STATES, TOPICS} from './states.ts';
import {textsSchema} from '../engines/interface/parts.schema.ts';

export const evidenceSchema = z
	.enum(['static', 'simulated', 'measured'])
	.describe(
		'What a figure rests on: the design alone (`static`), the simulator, or a run of the real daemons in the lab (`measured`). ' +
			'The lab emulates the design’s delays, so `measured` does not mean hardware.',
	);

export const consequenceSchema = z.enum(CONSEQUENCES);

const flag = (meaning: string) => z.literal(true).describe(meaning).optional();

const disruptionSchema = z.object({
	subject: z.enum(Object.keys(STATES)),
	ids: textsSchema.describe('All that have this same disruption.'),
	state: z.enum(Object.values(STATES).flat()),
	fromMs: z.number().describe('Times count from the first fault.'),
	toMs: z.number().nullable().describe('null: until somebody acts. A forecast gives the earliest.'),
	atMostMs: z.number().describe('The latest end with other timing.').optional(),
	cause: z
		.looseObject({
			kind: z.enum(CAUSE_KINDS),
			extent: z.enum(['some-users', 'users-down']).optional(),
			resetNodes: textsSchema.optional(),
		})
		.describe('The first cause. Each kind has further facts, such as its `node`.'),
	evidence: evidenceSchema,
	restartsOn: z.string().describe('The node on which the guests boot again.').optional(),
	dataLostMs: z.number().positive().describe('The most that they then lose.').optional(),
	dataLostUnbounded: flag('Their replica never catches up.'),
	nodes: textsSchema.describe('Only these lose the store.').optional(),
	isAssumed: flag('It rests on a guess of where the users are.'),
	isStandby: flag('The guest is the standby of a router, and serves nobody.'),
	isForecastOnly: flag('No run can disprove it.'),
	mark: z
		.enum(['not-allowed', 'to-move-by-hand'])
		.describe('What the requirements say of it, in a row of `consequences`.')
		.optional(),
});

const blindSpotSchema = z.object({
	about: z.enum(TOPICS),
	why: z
		.enum(BLIND_SPOTS)
		.describe('`not-run`: it is only forecast. `untimed`: no model shows how long Ceph pauses.'),
	ids: textsSchema.optional(),
});

export const outcomeSchema = z
	.object({disruptions: z.array(disruptionSchema), unseen: z.array(blindSpotSchema)})
	.describe('What is not listed was not disrupted.') as unknown as z.ZodType<Outcome>;

/** Only a what-if stores them, as `outcome.roundTrips`. */
export const roundTripsSchema = z.object({
	fromMs: z.number(),
	toMs: z.number().nullable(),
	evidence: evidenceSchema,
	rttMs: z.number(),
	path: pathSchema,
	limitMs: z.number(),
	nodes: textsSchema,
	slowPairs: z.array(z.tuple([z.string(), z.string()])),
	lossRatio: z.number().optional(),
});
