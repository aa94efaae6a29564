/** The list of what to do next, as a result stores it. */
import * as z from 'zod';
import type {DeepReadonly} from '../../core/deep-readonly.types.ts';
import {requestSchema} from '../checks/_request.ts';
import {purchaseFields} from './purchase.schema.ts';

/** The most steps that are listed beyond the needed ones. */
export const RECOMMENDED_MAX = 3;

/** How the `why` of untried advice ends. */
export const NOT_SIMULATED = 'This advice was not simulated.';

const nextStepSchema = z.object({
	need: z
		.enum(['needed', 'recommended'])
		.describe(
			'`needed`: without it, the design is not ready. `recommended`: an engineer would do it anyway.',
		),
	text: z.string().describe('What to do.'),
	summary: z
		.string()
		.describe(
			'The step in one short line for the buyer, without settings. Results of older releases lack it.',
		)
		.optional(),
	request: requestSchema
		.nullable()
		.describe('The parts of a question’s text. null: it has no way out.')
		.optional(),
	why: z
		.string()
		.describe('What happens without this step. It also says if the step was not simulated.'),
	reasonOf: z
		.string()
		.nullable()
		.describe(
			'The id of the finding that `why` tells. null: only an earlier step brings it about.',
		),
	laterRisk: z
		.string()
		.describe('Where `reasonOf` is null: the id of that finding after the earlier steps.')
		.optional(),
	toBuy: z.array(z.string()).describe('What it buys on top of the steps before it.'),
	parts: z
		.array(
			z.object({
				kind: z.string().describe('Such as `switches`, `nics` or `cables`.'),
				count: z.number(),
				rateBps: z.number().describe('Its speed, if the design states one.').optional(),
				ends: z.array(z.string()).describe('Where a cable is plugged in.').optional(),
				lengthKm: z.number().describe('A cable’s length, if the design states it.').optional(),
			}),
		)
		.describe('`toBuy` part by part, in the same order. Only a repair that buys something has it.')
		.optional(),
	isFree: z.boolean().describe('Whether it is known to cost nothing.'),
	drawback: z
		.string()
		.nullable()
		.describe('What it costs in data, failover, quorum or speed, and what users still lose.'),
	briefDrawback: z
		.string()
		.nullable()
		.describe('`drawback` without the failover that any second corosync link gives up.')
		.optional(),
	newRisks: z
		.array(z.string())
		.describe('The ids of the findings that `drawback` names as new.')
		.optional(),
	stillLost: z
		.array(z.string())
		.describe('The ids of the failures that it eases, but in which users still lose guests.')
		.optional(),
	assumption: z
		.string()
		.describe('The assumption of the design that it rests on. Confirm that first.')
		.optional(),
	workaround: z.string().describe('What can be done by hand without this step.').optional(),
	findings: z
		.array(z.string())
		.describe('The ids of the findings that it removes, makes smaller or answers.'),
	helpsIf: z
		.array(z.string())
		.describe('The ids of those failures of `findings` whose outcome this very step changes.')
		.optional(),
	removes: z
		.array(z.string())
		.describe('Those of `findings` that are gone after this very step, by the forecast.')
		.optional(),
	kind: z
		.enum(['repair', 'advice', 'question'])
		.describe(
			'`repair`: a forecast has tried it. `advice`: none could. `question`: it says how to get a missing answer.',
		),
	change: z.string().describe('The id of a repair’s change, as `advise` names it.').optional(),
});

export const nextStepFields = {
	nextSteps: z
		.array(nextStepSchema)
		.describe(
			'What to do, in the order of work: the needed steps, and then at most three recommended ones.',
		),
	afterNeededSteps: z
		.object({
			blocker: z
				.string()
				.nullable()
				.describe('What still blocks or is open. null: the design is ready.'),
			isUncertain: z
				.literal(true)
				.describe('It is open whether `blocker` makes the design not ready.')
				.optional(),
			risks: z.int().nonnegative(),
			hardware: purchaseFields.hardware,
			beyondHardware: z
				.array(z.string())
				.describe('What the steps buy that `hardware` has no line for, such as a site.')
				.optional(),
			outagesLeft: z
				.array(
					z.object({
						failures: z.array(z.string()).describe('Their ids in the changed design.'),
						text: z.string().describe('Such as `switch1 hangs`.'),
					}),
				)
				.describe('The failures that then still take most guests from their users.')
				.optional(),
			missesTwoMs: z.literal(true).describe('Round trips are still not below 2 ms.').optional(),
			isLatencyUnknown: z
				.literal(true)
				.describe('Nothing shows then that round trips are below 2 ms.')
				.optional(),
			evidence: z
				.enum(['static', 'simulated'])
				.describe(
					'Whether the changed design was simulated. Without this field, it was only forecast.',
				)
				.optional(),
		})
		.describe('The design after its needed steps. It is missing unless all of them were tried.')
		.optional(),
	afterAcceptingLatency: z
		.object({
			blocker: z.string().nullable().describe('What still blocks. null: the design is ready.'),
			risks: z.int().nonnegative(),
			keepsSteps: z
				.array(z.int())
				.describe('The numbers of the steps that are still needed, from 1.'),
		})
		.describe(
			'The forecast of a design that the default of 2 ms blocks, once its latency is accepted.',
		)
		.optional(),
	delayMargin: z
		.object({
			bearsMs: z
				.number()
				.describe(
					'The most that was added to every round trip between nodes without harm. 0: even the least did harm.',
				),
			stallsMs: z
				.number()
				.nullable()
				.describe('The next larger delay that was tried, which did harm. null: none did.'),
		})
		.describe(
			'How much more delay the simulated cluster bears, where the default of 2 ms blocks and no purchase helps.',
		)
		.optional(),
	silentRemedy: nextStepSchema
		.pick({text: true, toBuy: true, parts: true, drawback: true})
		.extend({
			failures: z.array(z.string()).describe('The ids in `silentFailures` that it removes.'),
		})
		.describe(
			'A repair against failures that leave the links up, if a forecast shows that it works.',
		)
		.optional(),
};

export type NextStep = DeepReadonly<z.infer<typeof nextStepSchema>>;
