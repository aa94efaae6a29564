/** The schema of a finding in a stored result. */
import * as z from 'zod';
import type {DeepReadonly} from '../../../core/deep-readonly.types.ts';
import {requestSchema} from '../../checks/_request.ts';
import {ROOT_CAUSES} from '../../../outcome/causes.ts';
import {evidenceSchema} from '../../../outcome/outcome.schema.ts';
import {entriesToAcceptSchema} from '../../checks/_acceptance.schema.ts';
import type {CheckId} from '../../../model/network/check-id.types.ts';

/** The states of a finding, the most serious first. */
export const FINDING_STATES = ['blocks', 'to-decide', 'accepted', 'note'] as const;

/** A finding has the id of its check, or a kind and a name such as `gap:storage`, or one of a few ids of its own. */
export type FindingId =
	| CheckId
	| `${string}:${string}`
	| 'misses-2ms'
	| 'needs-multicast'
	| 'not-up'
	| 'nothing-shown'
	| 'ping-set-aside'
	| 'short-ping'
	| 'untested';

/** It is read as any text, like a check's id. */
const findingIdSchema = z.string() as z.ZodType as z.ZodType<FindingId>;

export const findingSchema = z.object({
	id: findingIdSchema.describe('Unique in a result: the id of a check, or `failures:STATE:CAUSE`.'),
	state: z
		.enum(FINDING_STATES)
		.describe('`blocks` makes a design not ready, and `to-decide` ready with risks.'),
	unanswered: z
		.literal(true)
		.describe(
			'An answer is missing. If only such findings block, the result is inconclusive. ' +
				'So is a forecast in which nothing blocks and the note `untested` lists mandatory checks.',
		)
		.optional(),
	missesTwoMs: z
		.literal(true)
		.describe(
			'Idle round trips are not below 2 ms, and the owner has set no limit. The score is then below 80.',
		)
		.optional(),
	title: z.string().describe('The parts that fail, or what a check found.'),
	text: z.string(),
	remedy: z
		.string()
		.nullable()
		.describe(
			'A repair that was tried, how to get a missing answer, or advice that begins with `Not tried:`. null: nothing has to be done.',
		),
	request: requestSchema.optional(),
	repair: z
		.array(z.string())
		.describe(
			'The ids of the changes in the remedy, where a forecast has shown that they remove the finding.',
		)
		.optional(),
	repairByFailure: z
		.record(z.string(), z.array(z.string()))
		.describe('For each failure that needs only some of `repair`, the ids of those changes.')
		.optional(),
	toBuy: z
		.array(z.string())
		.describe('What has to be bought for the repair, such as `3 cables`. Empty: nothing.')
		.optional(),
	steps: z
		.array(z.string())
		.describe('The changes of a repair in the order of work, each with what it buys.')
		.optional(),
	drawback: z.string().describe('What the repair costs besides money.').optional(),
	drawbackByFailure: z
		.record(z.string(), z.string().nullable())
		.describe('For each failure in `repairByFailure`, the drawback of only its changes.')
		.optional(),
	alternative: z
		.object({remedy: z.string(), toBuy: z.array(z.string()), drawback: z.string().optional()})
		.describe('Another repair that was tried, where the remedy is one of `nextSteps`.')
		.optional(),
	leavesRisk: z.literal(true).describe('The repair only makes the risk smaller.').optional(),
	riskLeft: z.string().describe('What still happens after such a repair.').optional(),
	waitsFor: z
		.string()
		.describe('The id of a finding whose advice replaces the design. Buy nothing for this one yet.')
		.optional(),
	acceptance: z.string().describe('How to accept the risk instead.').optional(),
	toAccept: entriesToAcceptSchema
		.describe('What to add under `requirements` to accept it.')
		.optional(),
	accepted: z
		.object({by: z.enum(['design', 'purpose']), because: z.string().nullable()})
		.describe('Who accepts it, and the reason under `requirements.accept`.')
		.optional(),
	checks: z.array(z.string()).describe('The checks that report it; the first one speaks.'),
	quotes: z
		.array(z.string())
		.describe('The other checks whose reason is a part of `text`.')
		.optional(),
	explains: z
		.array(z.string())
		.describe('The ids of the symptoms whose cause this finding names. They are not listed apart.')
		.optional(),
	failures: z.array(z.string()).describe('Ids in `consequences`, the worst first.'),
	cause: z.enum(ROOT_CAUSES).describe('What the harm of its failures comes down to.').optional(),
	questions: z
		.array(z.enum(['latency', 'quorum', 'users']))
		.describe('The answers whose mark it sets.'),
	harm: z
		.enum(['data', 'every-guest', 'hidden-dependency'])
		.describe(
			'Why no screen leaves it out: it puts data at risk, stops every guest, or names a dependency that the design seems not to have.',
		)
		.optional(),
	evidence: evidenceSchema,
	weight: z
		.number()
		.nonnegative()
		.describe('What it weighs in the score. 1 is a server whose failure stops every guest.')
		.optional(),
	scoreCost: z
		.number()
		.nonnegative()
		.describe('What it takes from a score of 100; all findings together take what is missing.')
		.optional(),
});

export type Finding = DeepReadonly<z.infer<typeof findingSchema>>;
