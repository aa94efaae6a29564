import * as z from 'zod';

import {wholeNumber} from '../../core/fields.ts';
import {durationMsSchema} from '../../core/quantity-schemas.ts';
import {formatDurationMs} from '../../core/units.ts';
import {cablesOfTargets, cuts} from './_effects.ts';
import {defineFault, Mistake} from './_fault.ts';
import {linkLossSchema} from './_params.ts';
import {OF_SILENT_OUTAGE} from './_unseen.ts';
import {cablesAreDead} from './_postconditions.ts';

/** The lab needs some milliseconds for each change, and the history has an event for each. */
const PHASE_MS_MIN = 100;

export const cableFlap = defineFault({
	kind: 'cable-flap',
	title: 'Flapping of',
	description:
		'A link goes down and comes back, again and again, as with a loose plug or a dying transceiver. With `for`, it flaps for that long.',
	accepts: ['cable'],
	unseen: [...OF_SILENT_OUTAGE, 'flapping-ceph'],
	params: z.strictObject({
		down: durationMsSchema('How long the link is down each time.').prefault('2s'),
		up: durationMsSchema('How long it works in between.').prefault('2s'),
		times: wholeNumber('How often it goes down, unless the step has `for`.', {
			min: 1,
			max: 1000,
		}).prefault(5),
		mode: linkLossSchema.default('no-carrier'),
	}),
	details: ({down, up}) => [`${formatDurationMs(down)} down and ${formatDurationMs(up)} up`],
	start({targets, params: {down, up, mode}}) {
		if (Math.min(down, up) < PHASE_MS_MIN) {
			throw new Mistake(
				`A link cannot flap faster than ${PHASE_MS_MIN} ms for \`down\` and for \`up\`.`,
				'For shorter gaps, use the fault `impairment` with `loss`.',
			);
		}
		return targets.flatMap(({cables}) => cuts(cables, mode));
	},
	rhythm: ({down, up}) => ({onMs: down, offMs: up}),
	statedMs: ({down, up, times}) => times * (down + up) - up,
	ensures: ({targets, params: {mode}}) => cablesAreDead(cablesOfTargets(targets), mode),
});
