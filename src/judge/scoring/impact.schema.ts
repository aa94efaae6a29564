/** The impact table and its summaries, as results and explorations store them. */
import * as z from 'zod';
import type {DeepReadonly} from '../../core/deep-readonly.types.ts';
import {silentRowSchema} from '../../outcome/row.schema.ts';
import {cardsSchema} from '../impact/cards/cards.schema.ts';
import {USERS_BASES} from '../impact/users-summary.ts';
import {consequenceSchema, evidenceSchema} from '../../outcome/outcome.schema.ts';

const otherHarmSchema = z.object({
	scenario: z.string(),
	title: z.string(),
	consequence: consequenceSchema,
	text: z.string(),
	resets: z.array(z.string()).describe('Nodes that fencing or their watchdog reset.'),
	heldTwice: z.array(z.string()).describe('Addresses that two servers then answer for.').optional(),
	how: z.string().describe('How such a fault comes about.').optional(),
	evidence: evidenceSchema,
});

const timingRiskSchema = z.object({
	scenario: z.string().describe('The run that is saved under this id is a failing one.'),
	title: z.string(),
	failed: z.int().positive(),
	tried: z.int().positive(),
	seeds: z.array(z.number()).describe('The seeds that failed; the first is that of the saved run.'),
	dataAtRisk: z.boolean(),
	text: z.string(),
});

const outageSchema = z.object({
	failures: z.array(z.string()).describe('Ids in `consequences`; each of them does it alone.'),
	title: z.string(),
	guests: z.int().nonnegative().describe('How many guests their users lose at most.'),
	guestsRun: z.boolean().describe('Whether guests keep running, but unreachable.'),
});

const usersSchema = z.object({
	basis: z
		.enum(USERS_BASES)
		.describe('Whether the design names the users, they are guessed, or it has no guest network.'),
	assumption: z.string().nullable().describe('What was guessed or is missing.'),
	guests: z.int().nonnegative(),
	outages: z
		.array(outageSchema)
		.describe(
			'Single failures that take guests from their users until somebody acts, the largest first.',
		),
});

const notJudgedSchema = z.object({
	what: z
		.string()
		.describe(
			'`disks`, `backups`, `separate-backups` (they share a server with the disks), `power`, ' +
				'`other-power` (beyond the shared risks), `power-of`, `site`, `router`, `users-switch`, `public-subnet` or `power-loss` (of a node with two supplies).',
		),
	names: z
		.array(z.string())
		.describe(
			'The servers that hold both disks and backups, the devices without a feed, the router’s address, or the networks with a public subnet.',
		)
		.optional(),
});

export type NotJudged = DeepReadonly<z.infer<typeof notJudgedSchema>>;

export const impactFields = {
	notJudged: z
		.array(notJudgedSchema)
		.describe('What can stop guests or lose their data, and has no row in `consequences`.'),
	users: usersSchema.describe('Whether guests stay available.'),
	silentFailures: z
		.array(silentRowSchema)
		.describe(
			'The cables and switches that cost more if they fail with their links up. They are outside the verdict, whatever their status.',
		),
	cards: cardsSchema.optional(),
	otherHarm: z
		.array(otherHarmSchema)
		.describe('Harm in the scenarios that have no row in `consequences`, worst first.'),
	timingRisks: z
		.array(timingRiskSchema)
		.describe('Scenarios that fail with some seeds and pass with others.'),
	readyFor: z
		.array(z.string())
		.describe('Where the purpose was guessed: those under which no mandatory check fails.')
		.optional(),
};
