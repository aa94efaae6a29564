/** The schema of a part's failure rate and repair time. */
import {notJudged} from '../../../core/key-marks.ts';
import {RELIABILITY_PRESETS, type ReliabilityKind} from '../presets/reliability.ts';
import {duration} from './fields.ts';
import {withoutWork} from './key-effects.ts';
import {required, section} from '../../../core/section.ts';

export const reliabilitySchema = withoutWork(
	section(
		'How often it fails and for how long. `ringproof explore` computes the expected downtime from it.',
		{
			mtbf: required(notJudged(duration('Mean time from a repair to the next failure.'))),
			mttr: required(notJudged(duration('Mean time from a failure to its repair.'))),
		},
	),
);

export const reliabilityDefaultsSchema = section(
	'Failure rates for all things of a kind. Default: the tool’s own assumptions.',
	Object.fromEntries(
		Object.keys(RELIABILITY_PRESETS).map(kind => [kind, reliabilitySchema]),
	) as Record<ReliabilityKind, typeof reliabilitySchema>,
);
