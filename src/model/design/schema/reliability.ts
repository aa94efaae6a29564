/** The schema of a part's failure rate and repair time. */
import * as z from 'zod';
import {notJudged} from '../../../core/key-marks.ts';
import {RELIABILITY_PRESETS, type ReliabilityKind} from '../presets/reliability.ts';
import {duration} from './fields.ts';
import {withoutWork} from './key-effects.ts';

export const reliabilitySchema = withoutWork(
	z
		.strictObject({
			mtbf: notJudged(duration('Mean time from a repair to the next failure.')),
			mttr: notJudged(duration('Mean time from a failure to its repair.')),
		})
		.meta({
			description:
				'How often it fails and for how long. `ringproof explore` computes the expected downtime from it.',
		}),
);

export const reliabilityDefaultsSchema = z
	.strictObject(
		Object.fromEntries(
			Object.keys(RELIABILITY_PRESETS).map(kind => [kind, reliabilitySchema.optional()]),
		) as Record<ReliabilityKind, z.ZodOptional<typeof reliabilitySchema>>,
	)
	.meta({
		description: 'Failure rates for all things of a kind. Default: the tool’s own assumptions.',
	});
