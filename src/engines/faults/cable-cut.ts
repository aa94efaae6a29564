import * as z from 'zod';

import {cablesOfTargets} from './_effects.ts';
import {defineFault, Mistake} from './_fault.ts';
import {directionSchema, linkLossSchema} from './_params.ts';
import {OF_SILENT_OUTAGE} from './_unseen.ts';
import {cablesAreDead} from './_postconditions.ts';

export const cableCut = defineFault({
	kind: 'cable-cut',
	title: 'Cut of',
	description:
		'A cable stops passing frames, in one or both directions. By default its link stays up; `mode: no-carrier` is a pulled plug.',
	accepts: ['cable'],
	unseen: OF_SILENT_OUTAGE,
	params: z.strictObject({mode: linkLossSchema.default('silent'), direction: directionSchema}),
	start({targets, params: {mode, direction}}) {
		if (mode === 'no-carrier' && direction !== 'both') {
			throw new Mistake(
				'A cable that loses its carrier is dead in both directions.',
				'Write "mode: silent" for a cut in one direction.',
			);
		}
		return targets.flatMap(({cables}) =>
			cables.map(cable => ({kind: 'cut' as const, cable, direction, mode})),
		);
	},
	ensures: ({targets, params: {mode, direction}}) =>
		cablesAreDead(cablesOfTargets(targets), mode, direction),
});
